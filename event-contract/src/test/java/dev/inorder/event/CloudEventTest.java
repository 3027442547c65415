package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.EventReader.Reading;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import java.net.URI;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.domains.Domain;
import net.jqwik.api.domains.DomainContext;

/** Events as CloudEvents, against the SDK of those who made CloudEvents. */
@Domain(EventDomain.class)
@Domain(DomainContext.Global.class)
class CloudEventTest {
  private static final JsonFormat SDK = new JsonFormat();
  private static final String A1 =
      """
      {"specversion":"1.0","id":"A1","source":"/flows/A","type":"reserved",\
      "datacontenttype":"application/json","sequence":"0000000000000001","schema":1,\
      "data":{"amount":3}}\
      """;

  @Example
  void eachFieldIsOneAttribute() {
    assertThat(CloudEvent.write(Texts.event(Payload.of("amount", 3)))).isEqualTo(A1);
  }

  @Property(tries = 300)
  void anEventThatGoesThroughTheOfficialSdkAndBackIsTheSame(@ForAll Event event) {
    var read = SDK.deserialize(CloudEvent.write(event).getBytes(UTF_8));

    assertThat(read.getId()).isEqualTo(event.eventId().value());
    assertThat(CloudEvent.read(SDK.serialize(read))).isEqualTo(new Reading.Read(event));
  }

  @Example
  void anEventThatTheSdkBuiltIsRead() {
    var built =
        CloudEventBuilder.v1()
            .withId("A1")
            .withSource(URI.create("/flows/A"))
            .withType("reserved")
            .withExtension("sequence", "0000000000000001")
            .withExtension("schema", 1)
            .withData("application/json", "{\"amount\":3}".getBytes(UTF_8))
            .build();

    assertThat(CloudEvent.read(SDK.serialize(built)))
        .isEqualTo(new Reading.Read(Texts.event(Payload.of("amount", 3))));
  }

  @Example
  void anAttributeThatIsNullIsNotThere() {
    assertThat(read(A1.replace("{\"spec", "{\"subject\":null,\"spec")))
        .isInstanceOf(Reading.Read.class);
    assertThat(pointers(A1.replace("\"A1\"", "null"))).containsExactly("/id");
  }

  @Example
  void invalidAttributesArePointedAt() {
    assertThat(pointers("{}"))
        .containsExactly("/specversion", "/id", "/source", "/sequence", "/type", "/data");
    assertThat(pointers(A1.replace("\"1.0\"", "\"0.3\""))).containsExactly("/specversion");
    assertThat(pointers(A1.replace("/flows/A", "A"))).containsExactly("/source");
    assertThat(pointers(A1.replace("/flows/A", "/flows/A/B"))).containsExactly("/source");
    assertThat(pointers(A1.replace("0000000000000001", "-1"))).containsExactly("/sequence");
    assertThat(pointers(A1.replace("0000000000000001", "0000000000000000")))
        .containsExactly("/sequence");
    assertThat(pointers(A1.replace("0000000000000001", "9007199254740992")))
        .containsExactly("/sequence");
    assertThat(pointers(A1.replace("n/json", "n/xml"))).containsExactly("/datacontenttype");

    assertThat(pointers("[]")).containsExactly("");
    assertThat(pointers("{")).containsExactly("");
  }

  @Example
  void attributesOutsideTheSixFieldsDoNotChangeTheEvent() {
    var built =
        CloudEventBuilder.v1()
            .withId("A1")
            .withSource(URI.create("/flows/A"))
            .withType("reserved")
            .withSubject("x")
            .withTime(OffsetDateTime.parse("2026-12-18T01:02:03Z"))
            .withDataSchema(URI.create("urn:schema"))
            .withExtension("sequence", "1")
            .withExtension("tenant", "acme")
            .withData("application/json; charset=UTF-8", "{\"amount\":3}".getBytes(UTF_8))
            .build();
    assertThat(CloudEvent.read(SDK.serialize(built))).isEqualTo(read(A1));
    assertThat(CloudEvent.read(SDK.withForceJsonDataToBase64().serialize(built)))
        .isEqualTo(read(A1));
  }

  @Example
  void typedEventIsTheSameInBothModes() {
    var data = "{\"a\":[12.50]}";
    var event =
        new Event(
            new EventId("é\"1"),
            new FlowId("eu/订 5%"),
            7,
            new Kind("order.Paid"),
            2,
            Data.of(data));
    var headers =
        Map.of(
            "ce-specversion",
            "1.0",
            "ce-id",
            "%C3%A9%221",
            "ce-source",
            "/flows/" + event.flowId().encoded().replace("%", "%25"),
            "ce-type",
            "order.Paid",
            "ce-sequence",
            "7",
            "ce-schema",
            "2");
    assertThat(read(CloudEvent.write(event))).isEqualTo(new Reading.Read(event));
    assertThat(
            CloudEvent.readBinary(
                name -> Optional.ofNullable(headers.get(name)), data.getBytes(UTF_8)))
        .isEqualTo(new Reading.Read(event));
  }

  @Example
  void typedEventMayHaveNoData() {
    var typed = A1.replace("reserved", "order.paid");
    assertThat(((Reading.Read) read(typed.replace(",\"data\":{\"amount\":3}", ""))).event().data())
        .isEqualTo(Data.EMPTY);
    assertThat(pointers(typed.replace("\"data\"", "\"payload\""))).containsExactly("/data");
  }

  private static Reading read(String text) {
    return CloudEvent.read(text.getBytes(UTF_8));
  }

  private static Iterable<String> pointers(String text) {
    return ((Reading.NotAnEvent) read(text)).faults().stream().map(Fault::pointer).toList();
  }
}
