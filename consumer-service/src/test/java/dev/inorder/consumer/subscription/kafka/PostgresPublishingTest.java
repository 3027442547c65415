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
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresPublishingTest extends KafkaFixture {
  /** A reader that orders records by their seq and time. */
  private static final String RELEASED_TABLE =
      "CREATE TABLE seen (source text PRIMARY KEY, seq bigint NOT NULL, time timestamptz)";

  private static final String RELEASED_RULE =
      """
      -- With ce_source, ce_sequence and ce_time. If no row changes, the record is a repeat.
      INSERT INTO seen VALUES (?, ?::bigint, ?::timestamptz)
      ON CONFLICT (source) DO UPDATE SET seq = excluded.seq, time = greatest(seen.time, excluded.time)
      WHERE seen.seq < excluded.seq OR seen.time < excluded.time RETURNING 1\
      """;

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
    consumer.deleteAnyway("/subscriptions/events");
    publishTo("log");
    eventually(() -> assertThat(log.records()).hasSize(9));

    assertThat(readAsTheManualSays())
        .containsExactly("A-1", "A-2", "A-3", "new-2", "new-3")
        .isEqualTo(
            read(
                RELEASED_TABLE,
                RELEASED_RULE,
                record ->
                    Stream.of("ce_source", "ce_sequence", "ce_time")
                        .map(name -> header(record, name))
                        .toList()));
  }

  @Test
  void readerOfTheManualCountsNoReplayedEventTwice() throws Exception {
    publishTo("log");
    apply(logged("A", 1), logged("A", 2));
    awaitHandled("events");
    act("events/replay", ",'force':true");
    eventually(() -> assertThat(log.records()).hasSize(4));

    assertThat(readAsTheManualSays()).containsExactly("A-1", "A-2");
  }

  @Test
  void readerOfTheManualTakesAnErasureAndItsTombstoneForOneEvent() throws Exception {
    subscribe(
        "events",
        "\"kinds\":[\"log.*\",\"log.@erased\"],"
            + kafka("log").replace("}", ",\"tombstones\":true}"));
    apply(logged("A", 1), event("A", 2, "log.@erased", "{}"));
    eventually(() -> assertThat(log.records()).hasSize(3));

    assertThat(readAsTheManualSays()).containsExactly("A-1", "A-2");
  }

  private List<String> readAsTheManualSays() throws Exception {
    return read(
        "CREATE TABLE stock ();"
            + Files.readString(Path.of("../docs/develop/repeats.md")).split("```(sql)?", -1)[1],
        "SELECT 1 WHERE record_event(?, ?, ?, ?, ?, ?, ?, ?) IN ('new', 'history')",
        record ->
            Arrays.asList(
                header(record, "ce_source"),
                record.key(),
                header(record, "ce_sequence"),
                header(record, "ce_id"),
                header(record, "ce_type"),
                record.value(),
                header(record, "ce_replayedat"),
                header(record, "ce_ishistory")));
  }

  /** The IDs of the records for which a rule returns a row. */
  private List<String> read(
      String setUp, String rule, Function<ConsumerRecord<String, String>, List<String>> arguments)
      throws Exception {
    List<String> ids = new ArrayList<>();
    try (var connection = consumer.tables().connect();
        var statement = connection.createStatement();
        var query = connection.prepareStatement(rule)) {
      connection.setAutoCommit(false);
      statement.execute(setUp);
      for (var record : log.records()) {
        var values = arguments.apply(record);
        for (int i = 0; i < values.size(); i++) {
          query.setString(i + 1, values.get(i));
        }
        try (var rows = query.executeQuery()) {
          if (rows.next()) {
            ids.add(header(record, "id"));
          }
        }
      }
      connection.rollback();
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
