package dev.inorder.producer.timeout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.timeout.TimedProducer.Way;
import dev.inorder.types.FlowType;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Timeouts beside applications' transactions, other replicas and libraries. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SharedTimeoutTest {
  private final Path folder;
  private final TimedProducer producer;

  SharedTimeoutTest(@TempDir Path folder) {
    this.folder = folder;
    this.producer = new TimedProducer(Way.POSTGRES_SQL, folder, Map.of());
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void openPaymentHoldsOnlyItsOwnTimeoutAndWinsIfItCommits() throws SQLException {
    producer.append("commits", "placed");
    producer.append("aborts", "placed");
    producer.append("other", "placed");
    var url = producer.running.url();
    try (var commits = DriverManager.getConnection(url);
        var aborts = DriverManager.getConnection(url)) {
      producer.running.restart(() -> {
        producer.pass(Duration.ofHours(1));
        pay(commits, "commits");
        pay(aborts, "aborts");
      });

      producer.awaitEvents("other", "placed", "expired");
      await().until(() -> producer.metric("inorder_timeouts_fired_total") == 1);
      await().until(() -> producer.metric("inorder_timeouts_overdue_seconds") > 2_000);
      assertThat(producer.why("commits")).contains("is overdue", "open transaction");
      commits.commit();
      aborts.rollback();
    }

    producer.awaitEvents("aborts", "placed", "expired");
    assertThat(producer.events("commits")).containsExactly("placed", "paid");
    await().until(() -> producer.metric("inorder_timeouts_overdue_seconds") == 0);
  }

  @Test
  void twoReplicasFireEachTimeoutOnce() {
    try (var ignored = RunningProducer.in(folder, producer.variables)) {
      producer.running.column(
          "SELECT append('F' || i, kind) FROM generate_series(1, 700) AS i, unnest('{order.placed,order.paid}'::text[]) AS kind ORDER BY i, kind DESC");

      producer.pass(Duration.ofDays(2));

      producer.awaitNoneRunning();
    }
    assertThat(producer.running.column("SELECT seq || ' x ' || count(*) FROM flow GROUP BY seq"))
        .containsExactly("3 x 700");
  }

  /** The producer cannot tell a restart from a rollback, until a reader shows its cursor. */
  @Test
  void afterAReconnectNothingFiresUntilTheReaderHasFetched() {
    var fetch = "{\"consumer\":\"%s\",\"from\":\"beginning\"}".formatted(UUID.randomUUID());
    try (var server = PostgresServer.with();
        var own =
            new TimedProducer(Way.POSTGRES_SQL, folder, Map.of("PRODUCER_DB", server.place()))) {
      own.append("before", "placed");
      own.pass(Duration.ofHours(1));
      own.awaitEvents("before", "placed", "expired");
      own.append("after", "placed");
      assertThat(own.running.post("/readers/billing/fetch", fetch).status()).isEqualTo(200);

      server.crash();
      server.start();
      own.pass(Duration.ofHours(1));

      await().until(() -> own.running.get("/flows/after").status() == 200);
      await()
          .during(TimeoutScheduler.POLL.multipliedBy(6))
          .until(() -> own.dueAt("after").isPresent());
      assertThat(own.running.post("/readers/billing/fetch", fetch).status()).isEqualTo(200);
      own.awaitEvents("after", "placed", "expired");
    }
  }

  @Test
  void batchInFlightIsRolledBackWhenARestoreIsDetected() throws SQLException {
    producer.append("A", "placed");
    try (var detector = DriverManager.getConnection(producer.running.url());
        var statement = detector.createStatement()) {
      detector.setAutoCommit(false);
      statement.execute("UPDATE epoch SET restored_at = 1, restored = 'a reader is ahead'");
      producer.pass(Duration.ofHours(1));
      var waiting =
          "SELECT 1 FROM pg_stat_activity WHERE wait_event_type = 'Lock' AND query LIKE '%FROM epoch%FOR SHARE%'";
      await().until(() -> !producer.running.column(waiting).isEmpty());
      detector.commit();
    }

    // The lock is free once the batch has ended.
    assertThat(producer.running.column("SELECT seq FROM flow_state FOR UPDATE"))
        .containsExactly("1");
  }

  /** A library computes the digest from the definition that it is given. */
  @Test
  void librariesGetTheDefinitionWithItsTimeouts() {
    var definition =
        TimedProducer.ORDER.replace("done", "after").replace("cart", "\"é\\\\u0000\\\"{\"")
            + "events: { noted: { 1: { const: { after: { 1s: x }, on: \"\\0\" } } } }";
    producer.register(definition);
    var type = FlowType.parse(definition.getBytes(UTF_8));
    var call = "SELECT append_validated('A', 'order.placed', '{}', NULL, NULL, 1, NULL, %s)";

    assertThat(producer.running.column(call.formatted("NULL"))).containsExactly(type.json());
    assertThat(producer.running.column(call.formatted("'" + type.digest() + "'")))
        .containsExactly("1");
    assertThat(producer.dueAt("A")).isPresent();
    assertThat(producer.running.column("SELECT count(untimed_digest) FROM flow_type"))
        .as("the previous release prefers this column to the digest")
        .containsExactly("0");
  }

  private static void pay(Connection connection, String flow) {
    try (var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("SELECT append('%s', 'order.paid')".formatted(flow));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}
