package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.EventReader.Reading;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedEventTest {
  @ParameterizedTest
  @CsvSource({
    "12.50,12.50",
    "1e2,100",
    "1.50e1,15.0",
    "-0.0,0.0",
    "-0,0",
    "0e999999,0",
    "1E-3,0.001",
    "9007199254740993,9007199254740993"
  })
  void numbersKeepValueAndScale(String given, String canonical) {
    assertThat(data("{\"n\":" + given + "}")).isEqualTo("{\"n\":" + canonical + "}");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"1e400", "1e-400", "0e-400", "1e2147483647", "1e-2147483647", "1e99999999999"})
  void numberOver400DigitsIsRefused(String number) {
    assertThat(faults("{\"n\":[0," + number + "]}"))
        .containsExactly(
            new Fault("/payload/n/1", "must have at most 400 digits in plain notation"));
  }

  @Test
  void numberOf400DigitsIsKept() {
    assertThat(data("{\"n\":1e399}")).isEqualTo("{\"n\":1" + "0".repeat(399) + "}");
  }

  @Test
  void membersAreSortedByUtf16AtEveryLevel() {
    assertThat(data("{ \"b\": [{\"～\":1, \"😀\":null}], \"\": \"\\u0000\\/\" }"))
        .isEqualTo("{\"\":\"\\u0000/\",\"b\":[{\"😀\":null,\"～\":1}]}");
  }

  @Test
  void duplicateNamesAndLoneSurrogatesAreRefused() {
    assertThat(faults("{\"a\":[{\"x\":1,\"y\":2,\"x\":1}]}"))
        .containsExactly(new Fault("/payload/a/0/x", "must not be given twice"));
    assertThat(faults("{\"a\":[\"\\ud800\"]}"))
        .extracting(Fault::pointer)
        .containsExactly("/payload/a/0");
  }

  @Test
  void depthCountsFromThePayload() {
    var deepest = "{\"a\":".repeat(32) + "1" + "}".repeat(32);
    assertThat(data(deepest)).isEqualTo(deepest);
    assertThat(faults("{\"a\":" + deepest + "}").getFirst().detail()).contains("32 levels");
  }

  @Test
  void sizeLimitIsExact() {
    int free = Limits.TYPED_EVENT_BYTES - ((Reading.Read) read("{\"a\":\"\"}")).event().bytes();
    var largest = ((Reading.Read) read("{\"a\":\"" + "x".repeat(free) + "\"}")).event();
    assertThat(largest.bytes()).isEqualTo(262_144);
    assertThat(largest.at(10)).isInstanceOf(Reading.NotAnEvent.class);
    assertThat(faults("{\"a\":\"é" + "x".repeat(free - 1) + "\"}").getFirst().detail())
        .contains("262144");
  }

  @Test
  void everyPayloadOfAFullBatchIsReadWhole() {
    var payloads =
        IntStream.range(0, Limits.BATCH_EVENTS)
            .mapToObj(i -> "{\"data\":{\"a\":[" + "\"é\",".repeat(i % 200) + i + "]},\"schema\":1}")
            .toList();
    var batch =
        payloads.stream()
            .map(TypedEventTest::event)
            .collect(joining(",\r\n", "{\"events\":[", "]}"));
    var parsed = (StrictJson.Reading.Read) StrictJson.read(batch.getBytes(UTF_8));
    assertThat(
            Fields.ofAnswer(parsed.value())
                .elements("events", 1, Limits.BATCH_EVENTS)
                .orElseThrow())
        .map(element -> ((Reading.Read) EventReader.read(element)).event().data().text())
        .isEqualTo(payloads);
  }

  @Test
  void payloadIsFoundAtEveryOffsetOfTheParsersBuffer() {
    for (int padding = 33_000; padding < 37_100; padding++) {
      var reading =
          EventReader.read((" ".repeat(padding) + event(" {\"a\":[1] }")).getBytes(UTF_8));
      assertThat(((Reading.Read) reading).event().data()).hasToString("{\"a\":[1]}");
    }
  }

  @Test
  void builtInKindKeepsItsNarrowBounds() {
    var reading =
        EventReader.read(event("{\"a\":1.5}").replace("order.Paid", "reserved").getBytes(UTF_8));
    assertThat(((Reading.NotAnEvent) reading).faults())
        .extracting(Fault::pointer)
        .containsExactly("/event_id", "/flow_id", "/payload/a");
  }

  private static String event(String payload) {
    return
"""
{"payload":%s,"event_id":"a,\\"payload\\":","flow_id":"订单/7","seq":1,"kind":"order.Paid","schema":1}
"""
        .formatted(payload);
  }

  private static Reading read(String payload) {
    return EventReader.read(event(payload).getBytes(UTF_8));
  }

  private static String data(String payload) {
    var event = ((Reading.Read) read(payload)).event();
    assertThat(EventReader.readStored(event.body())).isEqualTo(event);
    return event.data().text();
  }

  private static List<Fault> faults(String payload) {
    return ((Reading.NotAnEvent) read(payload)).faults();
  }
}
