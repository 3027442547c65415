package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.TableRewrite;
import dev.inorder.fixtures.TestSize;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A row that a transaction does not see is not taken for a deleted one. */
@Tag("proof")
class AbsentRowsTest extends TunedNetwork {
  private static final String TABLES =
      "SELECT schemaname || '.' || tablename FROM pg_tables WHERE schemaname ~ '^%s' ORDER BY 1";

  /** Holds a rewrite's lock until a transaction waits for it, or for 20 ms if none does. */
  private static final String AWAIT_WAITER =
      """
      DO 'BEGIN FOR tick IN 1..20 LOOP
        EXIT WHEN EXISTS (SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid)));
        PERFORM pg_sleep(0.001);
      END LOOP; END'\
      """;

  /** The lock on {@code reader} holds the first fetch until the rewrite has begun. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void fetchThatWaitsForARewritePassesOverNothing() throws Exception {
    var orders = orders(Engine.POSTGRES);
    orders.append("order.noted", "A", 1, 2);
    var payments = node(Engine.SQLITE, "payments");
    try (var gate = connect(orders);
        var admin = connect(orders)) {
      execute(gate, "BEGIN; LOCK outbox.reader IN SHARE MODE");
      payments.start(upstreams(orders.asUpstream(BEGINNING)));
      awaitWaiting(orders, "INSERT INTO reader");
      execute(admin, "BEGIN; " + TableRewrite.of("outbox.outbox_log"));
      execute(gate, "COMMIT");
      awaitWaiting(orders, "SELECT position, event_id");
      execute(admin, "COMMIT");
    }

    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-1", "A-2"));
  }

  private static void awaitWaiting(TestNode node, String statement) {
    var waiting =
        "SELECT 1 FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock' AND query ~ '%s'"
            .formatted(statement);
    eventually(() -> assertThat(node.rows(waiting)).isNotEmpty());
  }

  /** Each flow has one event, so that no later one reveals a loss. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void everyEventIsHandledOnceWhileEachTableIsRewritten() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    var isDone = new AtomicBoolean();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      var appender = threads.submit(() -> appendUntil(orders, isDone));
      try {
        for (int round = 0; round < TestSize.of(10, 2); round++) {
          rewriteEach(orders, "outbox");
          rewriteEach(payments, "inbox");
        }
      } finally {
        isDone.set(true);
      }
      sent.addAll(appender.get());
    }

    eventually(() ->
        assertThat(payments.webhooks().stream().map(body -> body.at("/event/flow_id").asText()))
            .containsExactlyInAnyOrderElementsOf(sent));
    assertThat(payments.inSource("orders", "SELECT flow_id FROM effect"))
        .containsExactlyInAnyOrderElementsOf(sent);
    assertThat(payments.consumer("/missed").path("items")).isEmpty();
  }

  /** The rollbacks leave holes, which keep the feed off its fast path. */
  private static List<String> appendUntil(TestNode producer, AtomicBoolean isDone)
      throws SQLException {
    List<String> flows = new ArrayList<>();
    try (var session = connect(producer)) {
      while (!isDone.get()) {
        flows.add("F" + flows.size());
        execute(session, "BEGIN; SELECT outbox.append('hole', 'order.noted'); ROLLBACK");
        execute(session, "SELECT outbox.append('" + flows.getLast() + "', 'order.noted')");
        execute(session, "SELECT pg_sleep(0.005)");
      }
    }
    return flows;
  }

  private static void rewriteEach(TestNode node, String schemas) throws SQLException {
    try (var session = connect(node)) {
      for (var table : node.rows(TABLES.formatted(schemas))) {
        execute(session, "BEGIN; %s; %s; COMMIT".formatted(TableRewrite.of(table), AWAIT_WAITER));
      }
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void applicationWithAnOlderSnapshotGetsTheRightResultOrASerializationFailure() throws Exception {
    var orders = node(Engine.POSTGRES, "orders").define("order", "");
    orders.start(upstreams(orders.asUpstream(BEGINNING)));
    orders.rows("SELECT inbox.subscribe('stock', '{order.*}', 'beginning')");
    orders.append("order.noted", "A", 1, 2);
    var calls =
        List.of(
            "SELECT outbox.append('A', 'order.noted', '{\"n\":1}', 'A-1')",
            "SELECT outbox.append('A', 'order.noted', '{\"n\":1}', 'A-2', 1)",
            "SELECT outbox.append('A', 'order.noted', expected_seq => 2)",
            "SELECT outbox.erase('A')",
            "SELECT seq FROM outbox.read_flow('A', 'order')",
            "SELECT count(*) FROM outbox.read_events('A')",
            // Taking nothing is right too, because the events then stay in the queue.
            "SELECT coalesce(string_agg(source || seq || payload, ''), 'orders1{\"n\":1}orders2{\"n\":1}') FROM inbox.take('stock')");
    var results = List.of("1", "2", "3", "3", "2", "2", "orders1{\"n\":1}orders2{\"n\":1}");
    eventually(() ->
        assertThat(orders.rows("SELECT count(*) FROM inbox.peek('stock')")).containsExactly("2"));
    orders.stop();
    orders.inOutbox(
        """
        WITH moved AS (DELETE FROM outbox_log WHERE seq = 1 RETURNING *) INSERT INTO typed_archive
        SELECT position, event_id, flow_id, seq, committed_at, accepted_at, history, body FROM moved\
        """);

    try (var admin = connect(orders);
        var session = connect(orders)) {
      for (var table : orders.rows(TABLES.formatted("(outbox|inbox_orders)"))) {
        for (int i = 0; i < calls.size(); i++) {
          execute(session, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
          execute(admin, TableRewrite.of(table));
          assertThat(resultOrState(session, calls.get(i)))
              .as("%s after a rewrite of %s", calls.get(i), table)
              .isIn(results.get(i), "40001");
          execute(session, "ROLLBACK");
        }
      }
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void readThatWaitsForARewriteSeesTheEvents() throws Exception {
    var orders = orders(Engine.POSTGRES);
    orders.append("order.noted", "A", 1, 2);
    orders.stop();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var admin = connect(orders)) {
      execute(admin, "BEGIN; " + TableRewrite.of("outbox.flow_state"));
      execute(admin, TableRewrite.of("outbox.outbox_log"));
      var reads =
          List.of(
                  "seq FROM outbox.read_flow('A', 'order')",
                  "count(*) FROM outbox.read_events('A')")
              .stream()
              .map(read -> threads.submit(() -> orders.rows("SELECT " + read)))
              .toList();
      awaitWaiting(orders, "read_flow");
      awaitWaiting(orders, "read_events");
      execute(admin, "COMMIT");

      for (var read : reads) {
        assertThat(read.get()).containsExactly("2");
      }
    }
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void flowWhoseLastRowVanishedWaitsUntilItIsBack(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "Z", 1);
    var first = reader(engine, "first", orders, BEGINNING);
    eventually(() -> assertThat(first.handled("orders", "Z")).hasSize(1));
    var table = engine == Engine.SQLITE ? "outbox" : "outbox_log";
    orders.stop();
    orders.inOutbox("CREATE TABLE saved AS SELECT * FROM " + table + " WHERE event_id = 'A-2'");
    orders.inOutbox("DELETE FROM outbox WHERE event_id = 'A-2'");

    var mail = reader(engine, "mail", orders.restart(), BEGINNING);

    eventually(() -> {
      assertThat(mail.handled("orders", "Z")).containsExactly("Z-1");
      assertThat(mail.inSource("orders", "SELECT flow_id || seq FROM parked"))
          .containsExactly("A2");
    });
    orders.stop();
    orders.inOutbox("INSERT INTO " + table + " SELECT * FROM saved");
    orders.restart();
    eventually(() -> assertThat(mail.handled("orders", "A")).containsExactly("A-1", "A-2"));
  }

  private static String resultOrState(Connection session, String sql) {
    try (var statement = session.createStatement();
        var rows = statement.executeQuery(sql)) {
      return rows.next() ? rows.getString(1) : "no row";
    } catch (SQLException e) {
      return e.getSQLState();
    }
  }
}
