package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.fixtures.kafka.ScratchTopic.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.RunningConsumer;
import dev.inorder.fixtures.Engine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresPublishingTest extends KafkaFixture {
  @Override
  public Engine engine() {
    return Engine.POSTGRES;
  }

  /** The second database stands for a node whose restore has lost all but seq 1. */
  @Test
  void readerOfTheManualDropsRepeatsButNotReusedSeqs() throws Exception {
    publishTo("log");
    applyWithContext("", logged("A", 1), logged("A", 2), logged("A", 3));
    awaitHandled("events");
    settings.put("CONSUMER_DB", newDatabase());
    restart();
    applyWithContext("", logged("A", 1));
    for (int seq = 2; seq <= 3; seq++) {
      consumer.post(
          "/inbox/batch",
          "{\"events\":[%s],\"committed_at\":[\"2026-02-01T00:00:00.000Z\"]}"
              .formatted(logged("A", seq).replace("A-", "new-")));
    }
    publishTo("log");
    eventually(() -> assertThat(log.records()).hasSize(6));
    consumer.delete("/subscriptions/events");
    publishTo("log");
    eventually(() -> assertThat(log.records()).hasSize(9));

    assertThat(readAsTheManualSays()).containsExactly("A-1", "A-2", "A-3", "new-2", "new-3");
  }

  private List<String> readAsTheManualSays() throws Exception {
    var sql =
        Files.readString(Path.of("../docs/develop/publishing.md"))
            .split("```sql", -1)[1]
            .split(";", -1);
    consumer.tables().change(sql[0]);
    List<String> ids = new ArrayList<>();
    try (var connection = consumer.tables().connect();
        var insert = connection.prepareStatement(sql[1])) {
      for (var record : log.records()) {
        insert.setString(1, header(record, "ce_source"));
        insert.setString(2, header(record, "ce_sequence"));
        insert.setString(3, header(record, "ce_time"));
        if (insert.executeUpdate() == 1) {
          ids.add(header(record, "id"));
        }
      }
    }
    return ids;
  }

  @Test
  void replicaThatNeverWroteNoticesAChangeAndFollowsAnotherOnesDecision() {
    try (var idle = RunningConsumer.with(settings, InstantSource.system())) {
      publishTo("log");
      apply(logged("A", 1));
      awaitHandled("events");
      log.grow(5);
      awaitChangedTopics(1);
      eventually(() ->
          assertThat(idle.get("/subscriptions/events").body().path("changed_topics")).hasSize(1));

      idle.post(
          "/subscriptions/events/topics/accept", BY.replace("}", ",\"change\":\"partitions\"}"));
      apply(logged("A", 2));

      awaitHandled("events");
      awaitChangedTopics(0);
    }
  }

  @Test
  void onlyAReplicaWithBrokersHandlesTheEvents() {
    publishTo("log");
    settings.remove("CONSUMER_KAFKA");
    restart();
    apply(logged("A", 1), logged("A", 2));
    awaitText("/reason", "set CONSUMER_KAFKA");
    assertThatThrownBy(() -> consumer.tables().rows("SELECT * FROM take('events')"))
        .hasStackTraceContaining("to Kafka");

    try (var ignored = consumer) {
      settings.put("CONSUMER_KAFKA", BROKER.address());
      start(InstantSource.system());
      awaitHandled("events");
    }

    assertThat(seqs(log, "A")).isEqualTo(upTo(2));
  }
}
