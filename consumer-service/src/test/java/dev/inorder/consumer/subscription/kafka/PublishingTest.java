package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.fixtures.kafka.ScratchTopic.header;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.Metrics;
import dev.inorder.fixtures.Engine;
import io.cloudevents.kafka.CloudEventDeserializer;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class PublishingTest extends KafkaFixture {
  private final Engine engine;

  PublishingTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void plainConsumerAndCloudEventsSdkReadTheRecord() {
    var orders = topic("order").create();
    var payload = "{\"name\":\"Zoë\",\"total\":12.50}";
    publishTo("{type}");
    applyWithContext(addSecondSource(), event("o/ü 1", 1, "order.placed", payload));
    awaitHandled("events");

    assertThat(orders.records()).hasSize(1);
    var record = orders.records().getFirst();
    assertThat(
            List.of(
                record.key(), record.value(), header(record, "id"), header(record, "traceparent")))
        .containsExactly("o/ü 1", payload, "o/ü 1-1", TRACE);
    try (var sdk = new CloudEventDeserializer()) {
      var event = sdk.deserialize(record.topic(), record.headers(), record.value().getBytes(UTF_8));
      assertThat(
              Stream.of("id", "source", "type", "subject", "time", "datacontenttype")
                  .map(name -> "" + event.getAttribute(name)))
          .containsExactly(
              "o/ü 1-1",
              "/sources/" + OTHER_SOURCE + "/flows/o%2F%C3%BC%201",
              "order.placed",
              "o/ü 1",
              TIME,
              "application/json");
      assertThat(
              event.getExtensionNames().stream().map(name -> name + "=" + event.getExtension(name)))
          .containsExactlyInAnyOrder(
              "sequence=0000000000000001",
              "previoussequence=0000000000000000",
              "schema=1",
              "state=open",
              "traceparent=" + TRACE);
    }
    assertThat(status("events").path("kafka").path("topic").asText()).endsWith(".{type}");
    assertThat(status("events").has("webhook")).isFalse();
    eventually(() ->
        assertThat(
                Metrics.of(consumer)
                    .value(
                        "inorder_kafka_records_total{result=\"handled\",subscription=\"events\"}"))
            .isEqualTo(1));
  }

  @Test
  void backlogOfLongAndLargeFlowsIsPublishedOnceAndInOrder() {
    for (int page = 0; page < 4; page++) {
      apply(
          IntStream.rangeClosed(300 * page + 1, 300 * page + 300)
              .mapToObj(i -> logged("A", i))
              .toArray(String[]::new));
    }
    for (int seq = 1; seq < 30; seq += 2) {
      apply(sized("B", seq, 200_000), logged("B", seq + 1));
    }
    applyFlows("F", 400);

    publishTo("log");
    awaitHandled("events");

    assertThat(seqs(log, "A")).isEqualTo(upTo(1_200));
    assertThat(seqs(log, "B")).isEqualTo(upTo(30));
    assertThat(log.records()).hasSize(1_630);
    assertThat(consumer.tables().rows("SELECT 1 FROM subscription_cursor")).hasSize(402);
  }

  @Test
  void filteredFlowNamesItsPreviousRecordAndEndsWithTheErasure() {
    subscribe("events", "\"kinds\":[\"log.noted\",\"log.@erased\"]," + kafka("log"));
    applyTogether(sized("A", 1, 5), event("A", 2, "log.other", "{}"), sized("A", 3, 5));
    apply(event("A", 4, "log.@erased", "{}"));
    awaitHandled("events");

    assertThat(seqs(log, "A")).containsExactly("0>1", "1>3", "3>4");
    var erasure = log.records().getLast();
    assertThat(header(erasure, "ce_type") + " " + erasure.value()).isEqualTo("log.@erased {}");
  }

  @Test
  void sameFlowOfTwoSourcesAndReplaysCanBeToldApart() {
    var second = addSecondSource();
    publishTo("log");
    applyTo("?source=" + SOURCE, logged("A", 1));
    applyTo(second, logged("A", 1));
    awaitHandled("events");

    act("events/replay" + second, ",'force':true");

    eventually(() ->
        assertThat(log.records())
            .extracting(record ->
                header(record, "ce_source").split("/", -1)[2]
                    + header(record, "ce_replayedat").replaceAll(".+Z", " again"))
            .containsExactlyInAnyOrder(SOURCE, OTHER_SOURCE, OTHER_SOURCE + " again"));
  }

  @Test
  void damagedEventStopsItsRun() {
    apply(logged("A", 1), logged("A", 2), logged("A", 3), logged("B", 1));
    consumer.tables().change("UPDATE inbox SET body = substr(body, 1, 20) WHERE seq = 2");

    publishTo("log");

    awaitText("/last_error/error", "damaged");
    awaitStatus("events", "/lag", 2);
    assertThat(seqs(log, "A")).isEqualTo(upTo(1));
  }

  @Test
  void oversizedRecordStallsOnlyItsFlowUntilTheLimitIsRaised() {
    log.limit(2_000);
    publishTo("log");
    applyTogether(
        IntStream.rangeClosed(1, 30)
            .boxed()
            .flatMap(i -> Stream.of(sized("A", i, i == 10 ? 3_000 : 1), logged("B", i)))
            .toArray(String[]::new));

    awaitText("/last_error/error", "max.message.bytes");
    awaitStatus("events", "/lag", 21);
    assertThat(seqs(log, "A")).isEqualTo(upTo(9));
    assertThat(seqs(log, "B")).isEqualTo(upTo(30));

    log.limit(100_000);
    act("events/flows/A/retry", "");
    awaitHandled("events");
    assertThat(seqs(log, "A")).isEqualTo(upTo(30));
  }

  @Test
  void restoredSubscriptionPausesUntilItIsResumed() {
    publishTo("log");
    consumer.tables().change("UPDATE subscription_feed SET incarnation = 'before the backup'");
    apply(logged("A", 1));

    awaitText("/reason", "restored");
    assertThat(log.records()).isEmpty();
    act("events/resume", "");
    awaitHandled("events");
    assertThat(seqs(log, "A")).isEqualTo(upTo(1));
  }

  @Test
  void progressIsKeptFromAWebhookToKafkaAndBack() {
    receiver.respondWith(request -> request.step().equals("A2") ? 410 : 204);
    subscribe("events", receiver.webhook("").replace("\"url\"", "\"rate_limit\":5,\"url\""));
    apply(logged("A", 1), logged("A", 2), logged("A", 3));
    awaitStatus("events", "/state", "paused");

    subscribe("events", kafka("log"));
    awaitHandled("events");
    subscribe("events", receiver.webhook(""));
    apply(logged("A", 4), logged("A", 5));
    awaitHandled("events");

    assertThat(seqs(log, "A")).containsExactly("1>2", "2>3");
    assertThat(receiver.steps()).containsExactly("A1", "A2", "A4", "A5");
  }
}
