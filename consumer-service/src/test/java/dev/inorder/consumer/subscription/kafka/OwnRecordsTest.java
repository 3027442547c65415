package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.fixtures.kafka.ScratchTopic.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** The user's own headers, and tombstones. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class OwnRecordsTest extends KafkaFixture {
  private final Engine engine;

  OwnRecordsTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void headersOfTheFileAreOnEveryRecordAndATombstoneFollowsTheErasure() throws IOException {
    var file =
        """
        events:
          kinds: [log.*, log.@erased]
          kafka:
            topic: %s
            tombstones: true
            headers:
              eventType: "{name}"
              all: "{kind} {type} {flow_id} {event_id} {seq} {schema} {state}"
              version: 2
              json: '{"team": "Zoë"}'
        """
            .formatted(log.name());
    settings.put(
        "CONSUMER_SUBSCRIPTIONS",
        Files.writeString(folder.resolve("subscriptions.yaml"), file).toString());
    restart();
    apply(logged("$1{seq}", 1), event("$1{seq}", 2, "log.@erased", "{}"));
    awaitHandled("events");

    var records = log.records();
    assertThat(records)
        .extracting(it -> it.key() + " " + header(it, "eventType") + " " + it.value())
        .containsExactly("$1{seq} noted {}", "$1{seq} @erased {}", "$1{seq} @erased null");
    assertThat(header(records.getFirst(), "all"))
        .isEqualTo("log.noted log $1{seq} $1{seq}-1 1 1 " + header(records.getFirst(), "ce_state"));
    assertThat(records)
        .allMatch(
            it -> (header(it, "version") + header(it, "json")).equals("2{\"team\": \"Zoë\"}"));
    assertThat(records.getLast().headers()).isEqualTo(records.get(1).headers());
    assertThat(status("events").at("/kafka/headers/eventType").asText()).isEqualTo("{name}");
    assertThat(status("events").at("/kafka/tombstones").asBoolean()).isTrue();
  }

  @Test
  void changedHeadersApplyToTheNextRecordAndKeepTheProgress() {
    publishTo("log");
    apply(logged("A", 1));
    awaitHandled("events");

    subscribe(
        "events",
        "\"from\":\"beginning\"," + kafka("log").replace("}", ",\"headers\":{\"a\":\"b\"}}"));
    apply(logged("A", 2));
    awaitHandled("events");

    assertThat(log.records()).extracting(it -> header(it, "a")).containsExactly("", "b");
  }

  @Test
  void faultyHeadersAndUselessTombstonesAreRefusedWithTheCause() {
    Map.of(
            "'headers':{'CE_Type':'x'}",
            "reserved",
            "'headers':{'id':'x'}",
            "reserved",
            "'headers':{'a b':'x'}",
            "visible ASCII",
            "'headers':{'a':'{payload.total}'}",
            "unknown placeholder; use {kind}",
            "'headers':{'a':{'kind':null}}",
            "quote it",
            "'headers':{'a':'x\\n'}",
            "control characters",
            "'headers':{'a':'%s'}".formatted("ü".repeat(129)),
            "256 bytes",
            "'headers':{'a':'x','a':'y'}",
            "twice",
            "'headers':['a']",
            "at most 16",
            "'tombstones':true",
            "needs an erasure in kinds")
        .forEach((member, cause) -> {
          var body = "{'kafka':{'topic':'t',%s}}".formatted(member).replace('\'', '"');
          assertThatThrownBy(() -> DefinitionReader.read("events", body), member)
              .hasMessageContaining(cause);
        });
  }
}
