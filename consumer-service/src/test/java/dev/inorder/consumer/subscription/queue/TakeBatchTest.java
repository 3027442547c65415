package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code take} works on a batch as a set, and notices what changes under it. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeBatchTest extends TakeFixture {
  @Test
  void commonBatchCallsNoFunctionPerEventAndDoesNotSearchForSources() throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("B", 1), logged("C", 1));
    consumer.stop();
    try (var owner = owner()) {
      // Any test that creates a schema makes PostgreSQL plan again.
      eventually(() -> {
        owner.rollback();
        query(owner, "SELECT set_config('track_functions', 'all', true)");
        var counts =
            "SELECT funcname || calls FROM pg_stat_xact_user_functions WHERE funcname !~ 'take|now|done' AND calls > 0 ORDER BY 1";
        var before = query(owner, counts);
        assertThat(take(owner, 10)).containsExactly("A1", "A2", "B1", "C1");
        assertThat(query(owner, counts)).isEqualTo(before);
      });
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"new schema", "prepared schema", "old snapshot"})
  void openConnectionTakesFromASourceThatIsAddedLater(String how) throws SQLException {
    var worker = worker();
    if (how.equals("prepared schema")) {
      consumer.tables().change("CREATE SCHEMA " + schema + "_" + OTHER_SOURCE.replace('-', '_'));
    }
    assertThat(take(worker, 10)).isEmpty();
    worker.commit();
    if (how.equals("old snapshot")) {
      worker.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      query(worker, "SELECT 1");
    }
    addSecondSource();
    assertThat(take(worker, 10)).isEmpty();
    applyTo("?source=" + OTHER_SOURCE, logged("B", 1));

    eventually(() -> {
      worker.commit();
      assertThat(take(worker, 10)).containsExactly("B1");
    });
    assertThat(query(worker, "SHOW search_path").getFirst()).doesNotContain("pg_temp");
  }

  /** The consumer rewrites a flow's last row when it queues the next one. */
  @Test
  void rowThatMovesDuringTheTakeIsRemovedAndItsSuccessorFollows() throws Exception {
    queue("", logged("A", 1), logged("A", 2), logged("A", 3));
    consumer.stop();
    try (var owner = owner()) {
      query(owner, "UPDATE subscription_event SET flow_id = 'hidden' WHERE seq = 3 RETURNING 1");
      owner.commit();
      query(owner, "UPDATE subscription_event SET flow_id = 'A' WHERE seq > 1 RETURNING 1");
      var worker = worker();

      assertThat(takeUntilCommitOf(owner, worker)).containsExactly("A1", "A2");
      assertThat(take(worker, 10)).containsExactly("A3");
      assertThat(take(worker, 10)).isEmpty();
    }
  }

  /** A replay rewrites a flow's first row when it puts one between two others. */
  @Test
  void rowThatIsAddedBetweenTwoDuringTheTakeKeepsItsPlace() throws Exception {
    queue("", logged("A", 1), logged("A", 2), logged("A", 3));
    consumer.stop();
    var worker = worker();
    take(worker, 1);
    worker.rollback();
    try (var owner = owner();
        var statement = owner.createStatement()) {
      // The query reads the clock when it meets the rolled-back row, before it locks that.
      statement.execute(
          """
          UPDATE subscription_event SET flow_id = 'hidden' WHERE seq = 2;
          INSERT INTO subscription_bound SELECT id, 1000, 0, 0 FROM subscription;
          CREATE OR REPLACE FUNCTION subscription_now() RETURNS bigint LANGUAGE sql
          AS 'SELECT pg_advisory_xact_lock(hashtext(current_schema())); SELECT 1::bigint'\
          """);
      owner.commit();
      statement.execute(
          "SELECT subscription_now(); UPDATE subscription_event SET flow_id = 'A' WHERE seq < 3");

      assertThat(takeUntilCommitOf(owner, worker)).containsExactly("A1", "A2", "A3");
    }
  }

  /** A skip or a replay locks that row first and the bound second, so waiting would deadlock. */
  @Test
  void countingRollbacksDoesNotWaitForTheFeedRow() throws SQLException {
    queue("", logged("A", 1));
    consumer.stop();
    take(worker(), 1);
    var count =
        "SELECT set_config('lock_timeout', '5s', true), subscription_count_rollbacks(id) FROM subscription";
    var watched = "SELECT count(watched) FROM subscription_feed";
    try (var replay = owner();
        var counter = owner()) {
      query(replay, "SELECT 1 FROM subscription_feed FOR UPDATE");
      query(counter, count);
      assertThat(query(counter, watched)).containsExactly("0");
      replay.commit();
      query(counter, count);
      assertThat(query(counter, watched)).containsExactly("1");
    }
  }

  private List<String> takeUntilCommitOf(Connection holder, Connection worker) throws Exception {
    var pid = query(worker, "SELECT pg_backend_pid()").getFirst();
    var taking = new FutureTask<>(() -> take(worker, 10));
    Thread.ofPlatform().start(taking);
    eventually(() ->
        assertThat(query(holder, "SELECT unnest(pg_blocking_pids(" + pid + "))")).isNotEmpty());
    holder.commit();
    return taking.get();
  }

  private Connection owner() throws SQLException {
    var connection =
        DriverManager.getConnection(Objects.requireNonNull(settings.get("CONSUMER_DB")));
    connection.setAutoCommit(false);
    return connection;
  }
}
