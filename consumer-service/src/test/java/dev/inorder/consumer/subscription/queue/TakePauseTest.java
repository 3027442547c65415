package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a paused subscription of SQL workers is idle, and cancelling a replay beside them. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakePauseTest extends TakeFixture {
  @Test
  void pauseNamesOnlyTheTransactionThatHasTakenItsEvents() throws SQLException {
    var second = addSecondSource();
    subscribe("other", "");
    var emptyHanded = worker();
    assertThat(take(emptyHanded, 1)).isEmpty();
    applyTo(second, logged("A", 1));
    var holder = worker();
    var stranger = worker();
    eventually(() -> assertThat(take(holder, 1)).containsExactly("A1"));
    eventually(() -> assertThat(query(stranger, "SELECT seq FROM $.take('other')")).hasSize(1));

    var paused = act("stock/pause", "");

    assertThat(paused.path("result").asText()).isEqualTo("paused");
    assertThat(paused.path("idle").asText()).isEqualTo("false");
    assertThat(paused.findValuesAsText("pid")).isEqualTo(query(holder, "SELECT pg_backend_pid()"));
    assertThat(paused.findValuesAsText("role")).containsExactly(schema + "_worker");
    holder.commit();
    assertThat(status("stock").path("idle").asBoolean()).isTrue();
  }

  @Test
  void workerThatHasPassedTheCheckButTakenNothingYetIsWaitedFor() throws Exception {
    queue("", logged("A", 1));
    var worker = worker();
    var pid = query(worker, "SELECT pg_backend_pid()").getFirst();
    try (var pool = Executors.newSingleThreadExecutor();
        var blocker = DriverManager.getConnection(settings.get("CONSUMER_DB"));
        var statement = blocker.createStatement()) {
      blocker.setAutoCommit(false);
      statement.execute("LOCK %s.subscription_bound".formatted(schema));
      var taken = pool.submit(() -> take(worker, 1));
      var isBlocked = "SELECT 1 FROM pg_locks WHERE NOT granted AND pid = " + pid;
      eventually(() -> assertThat(consumer.tables().rows(isBlocked)).hasSize(1));

      var paused = act("stock/pause", "");
      blocker.commit();

      assertThat(paused.findValuesAsText("pid")).containsExactly(pid);
      assertThat(taken.get()).containsExactly("A1");
    }
    worker.commit();
    awaitStatus("stock", "/idle", true);
  }

  @ParameterizedTest
  @ValueSource(ints = {Connection.TRANSACTION_REPEATABLE_READ, Connection.TRANSACTION_SERIALIZABLE})
  void snapshotFromBeforeThePauseTakesNothing(int isolation) throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    worker.setTransactionIsolation(isolation);
    query(worker, "SELECT 1");

    assertThat(act("stock/pause", "").path("idle").asBoolean()).isTrue();

    assertThat(take(worker, 1)).isEmpty();
    worker.commit();
    act("stock/resume", "");
    consumer.tables().rows("SELECT id FROM subscription FOR UPDATE");
    assertThat(take(worker, 1)).containsExactly("A1");
  }

  @Test
  void cancelLeavesAHeldFlowForTheNextRequest() throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("B", 1));
    var worker = worker();
    assertThat(take(worker, 10)).hasSize(3);
    worker.commit();
    queue("", logged("A", 3));
    act("stock/replay", ",'force':true");
    awaitStatus("stock", "/to_replay", "");
    assertThat(take(worker, 1)).containsExactly("A1");

    assertThat(act("stock/cancel", "").toString()).contains("cancelling", "\"events\":1");
    worker.commit();
    assertThat(act("stock/cancel", "").toString()).contains("cancelled", "\"events\":1");

    assertThat(take(worker, 10)).containsExactly("A3");
  }

  @Test
  void cancelEndsAReplayThatWaitsForAWorker() throws SQLException {
    queue("", logged("A", 1), logged("A", 2));
    var worker = worker();
    take(worker, 1);
    worker.commit();
    assertThat(take(worker, 1)).containsExactly("A2");
    act("stock/replay", ",'force':true");
    apply(logged("B", 1));

    assertThat(act("stock/cancel", "").path("result").asText()).isEqualTo("cancelled");

    worker.commit();
    eventually(() -> assertThat(take(worker, 10)).containsExactly("B1"));
  }
}
