package dev.inorder.consumer.subscription.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.kafka.ScratchTopic;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class TopicChangeTest extends KafkaFixture {
  private static final int FLOWS = 8;

  private final Engine engine;

  TopicChangeTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void addedPartitionsAreNoticedWithoutAnEventAndUsedOnlyOnceAccepted() {
    publishSeq1();
    log.grow(7);

    awaitChangedTopics(1);
    applySeq(2);
    awaitText("/reason", "has 7 partitions, but its flows were spread over 4");
    assertThat(accept("partitions", ",'dry_run':true").path("result").asText())
        .isEqualTo("accepted");
    assertThat(accept("recreated", "").path("code").asText()).isEqualTo("other_change");
    assertThat(topics().at("/0/held").asBoolean()).isTrue();
    assertThat(log.records()).hasSize(FLOWS);

    assertThat(accept("partitions", "").path("result").asText()).isEqualTo("accepted");
    awaitHandled("events");
    awaitChangedTopics(0);
    requireSpread(1, 4);
    requireSpread(2, 7);
    assertThat(accept("partitions", "").path("result").asText()).isEqualTo("unchanged");
    assertThat(consumer.tables().rows("SELECT entry FROM audit WHERE entry LIKE '%accept_topic%'"))
        .singleElement()
        .asString()
        .contains("has 7 partitions", "tester");
  }

  @Test
  void keptPartitionsOutlastARestartAndAreSpreadOnlyInAPause() {
    publishSeq1();
    consumer.close();
    log.grow(7);
    start(InstantSource.system());
    awaitChangedTopics(1);

    accept("partitions", ",'keep_partitions':true");
    restart();
    applySeq(2);
    awaitHandled("events");
    requireSpread(2, 4);
    awaitChangedTopics(0);

    assertThat(accept("partitions", "").path("code").asText()).isEqualTo("not_paused");
    act("events/pause", "");
    accept("partitions", "");
    applySeq(3);
    act("events/resume", "");
    awaitHandled("events");
    requireSpread(3, 7);
  }

  @Test
  void recreatedTopicIsHeldAndFilledInOrderByAReplay() {
    publishSeq1();
    log.delete();
    // A run that begins sooner trusts the check from before the deletion, and is in flight.
    var stale = Instant.now().plus(TopicGuard.FRESH);
    log.create();
    eventually(() -> assertThat(Instant.now()).isAfter(stale));
    applySeq(2);

    awaitText("/reason", "created again");
    assertThat(status("events").path("lag").asInt()).isEqualTo(FLOWS);
    assertThat(log.records()).isEmpty();

    act("events/replay", ",'force':true,'resend':true");
    awaitStatus("events", "/lag", 2 * FLOWS);
    accept("recreated", "");
    awaitHandled("events");
    assertThat(seqs(log, "Zoë0")).map(step -> step.split(">", -1)[1]).containsExactly("1", "2");
    assertThat(log.records())
        .noneMatch(record -> "true".equals(ScratchTopic.header(record, "ce_ishistory")));
  }

  @Test
  void flowsOfACompactedTopicMoveOnlyByForce() {
    log.configure("cleanup.policy", "compact");
    publishSeq1();
    log.grow(7);
    awaitChangedTopics(1);

    assertThat(accept("partitions", "").path("code").asText()).isEqualTo("topic_compacted");
    assertThat(
            accept("partitions", ",'keep_partitions':true,'dry_run':true").path("result").asText())
        .isEqualTo("accepted");
    assertThat(topics().at("/0/held").asBoolean()).isTrue();
    assertThat(accept("partitions", ",'force':true").path("result").asText()).isEqualTo("accepted");
  }

  @Test
  void changedTopicOfOneTypeLeavesTheOthers() {
    var orders = topic("order").create();
    publishTo("{type}");
    apply(logged("A", 1), event("O", 1, "order.placed", "{}"));
    awaitHandled("events");
    orders.delete();
    awaitChangedTopics(1);

    apply(event("O", 2, "order.paid", "{}"), logged("A", 2));

    awaitText("/last_error/error", ".order was deleted");
    awaitStatus("events", "/lag", 1);
    assertThat(status("events").path("state").asText()).isEqualTo("active");
    assertThat(seqs(log, "A")).isEqualTo(upTo(2));
    assertThat(accept("deleted", ",'topic':'%s'".formatted(log.name())).path("result").asText())
        .isEqualTo("unchanged");
    accept("deleted", "");
    orders.create();
    awaitHandled("events");
    assertThat(seqs(orders, "O")).containsExactly("1>2");
  }

  @Test
  void memoryFollowsARenameAndAReturningTopicButNotADeletion() {
    publishSeq1();
    var other = topic("other").create();
    publishTo("other");
    log.grow(5);
    applySeq(2);
    awaitHandled("events");
    assertThat(other.records()).hasSize(FLOWS);
    assertThat(topics().findValuesAsText("topic")).containsExactly(other.name());

    subscribe("renamed", "\"from\":{\"subscription\":\"events\"}," + kafka("log"));
    awaitStatus("renamed", "/changed_topics/0", log.name());
    assertThat(topics()).isEmpty();

    consumer.delete("/subscriptions/renamed");
    eventually(
        () -> assertThat(consumer.tables().rows("SELECT 1 FROM subscription_topic")).isEmpty());
  }

  private void publishSeq1() {
    publishTo("log");
    applySeq(1);
    awaitHandled("events");
  }

  private void applySeq(int seq) {
    apply(IntStream.range(0, FLOWS).mapToObj(i -> logged("Zoë" + i, seq)).toArray(String[]::new));
  }

  /** The records of this seq are where Kafka's own producer would put them. */
  private void requireSpread(int seq, int partitions) {
    assertThat(log.records())
        .filteredOn(record -> Long.parseLong(ScratchTopic.header(record, "ce_sequence")) == seq)
        .hasSize(FLOWS)
        .allMatch(record ->
            record.partition()
                == BuiltInPartitioner.partitionForKey(record.key().getBytes(UTF_8), partitions));
  }
}
