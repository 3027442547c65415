package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Events arrive once and in order after the changes that an administrator may make. */
@Tag("proof")
class TunedDatabaseTest extends TunedNetwork {
  /** Each is applied on top of the earlier ones. */
  private static final List<String> SEQUENCE_CHANGES =
      List.of(
          "ALTER SEQUENCE %s CACHE 20",
          "SELECT setval('%s', 2)",
          "ALTER SEQUENCE %s CACHE 1",
          "ALTER SEQUENCE %s RESTART",
          "ALTER SEQUENCE %s INCREMENT 7 CYCLE",
          "SELECT setval('%s', 1000000000000)",
          "SELECT setval('%s', 500000)");

  private static final List<String> SETTINGS =
      List.of(
          "default_transaction_isolation = serializable",
          "synchronous_commit = off",
          "statement_timeout = '1min'",
          "lock_timeout = '30s'",
          "idle_in_transaction_session_timeout = '1min'",
          "search_path = pg_catalog",
          "TimeZone = 'Pacific/Chatham'",
          "DateStyle = 'German, DMY'",
          "IntervalStyle = sql_standard",
          "bytea_output = escape",
          "standard_conforming_strings = off",
          "extra_float_digits = -15",
          "array_nulls = off",
          "session_replication_role = replica",
          "enable_indexscan = off",
          "plan_cache_mode = force_custom_plan",
          "parallel_setup_cost = 0");

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void sequencesMayChangeWhileTheServicesRun() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    try (var first = connect(orders);
        var second = connect(orders)) {
      second.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      for (var change : SEQUENCE_CHANGES) {
        orders.inOutbox(change.formatted("outbox_position_seq"));
        for (var table : List.of("inbox", "effect", "stall")) {
          payments.inSource("orders", change.formatted(table + "_position_seq"));
        }

        for (var session : List.of(first, second)) {
          append(session);
          awaitAll(payments);
        }
        append(orders);
        append(first);
        awaitAll(payments);
      }
    }
    assertThat(orders.rows("SELECT event_id FROM outbox.outbox ORDER BY position")).isEqualTo(sent);
    assertThat(payments.rows("SELECT event_id FROM inbox_orders.effect ORDER BY position"))
        .isEqualTo(sent);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void serializableAppendAndOperatorsActionsFollowARestartOfTheirSequences() throws Exception {
    var orders = orders(Engine.POSTGRES).start(upstreams("orders: { from: beginning }"));
    try (var session = connect(orders)) {
      session.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
      for (var action : List.of("pause", "resume")) {
        orders.inOutbox(
            """
            ALTER SEQUENCE outbox_position_seq RESTART; ALTER SEQUENCE redelivery_position_seq RESTART;
            ALTER SEQUENCE inbox.act_position_seq RESTART\
            """);

        append(session);
        orders.append("order.noted", action, 1);

        assertThat(orders.producer("POST", "/flows/" + action + "/erase", SIGNED).status())
            .isBetween(200, 202);
        assertThat(orders.consumer("POST", "/subscriptions/all/" + action, SIGNED).status())
            .isEqualTo(200);
      }
    }
    assertThat(
            orders.rows("SELECT event_id FROM outbox.outbox WHERE flow_id = 'A' ORDER BY position"))
        .isEqualTo(sent);
    assertThat(orders.rows("SELECT act FROM inbox.act ORDER BY position"))
        .containsExactly("pause", "resume");
    assertThat(orders.rows("SELECT act FROM outbox.redelivery")).containsExactly("erase", "erase");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void concurrentAppendsFollowRestartsOfTheSequence() throws Exception {
    var orders = orders(Engine.POSTGRES);
    append(orders);
    Callable<Void> appender =
        () -> {
          try (var session = connect(orders);
              var statement = session.createStatement()) {
            for (int i = 0; i < 40; i++) {
              statement.execute("SELECT outbox.append('F' || pg_backend_pid(), 'order.noted')");
            }
          }
          return null;
        };
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var admin = connect(orders);
        var statement = admin.createStatement()) {
      var appenders = Stream.generate(() -> threads.submit(appender)).limit(4).toList();
      for (int i = 0; i < 1_000 && !appenders.stream().allMatch(Future::isDone); i++) {
        statement.execute("ALTER SEQUENCE outbox.outbox_position_seq RESTART");
      }
      for (var each : appenders) {
        each.get();
      }
    }
    assertThat(orders.rows("SELECT count(*) FROM outbox.outbox")).containsExactly("161");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void appendWithAnOlderSnapshotFollowsSetvalAndIsRetriedAfterARestart() throws Exception {
    var orders = orders(Engine.POSTGRES);
    append(orders);
    try (var session = connect(orders);
        var statement = session.createStatement()) {
      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
      orders.append("order.noted", "B", 1, 2);
      orders.inOutbox("SELECT setval('outbox_position_seq', 1, false)");
      append(session);
      statement.execute("COMMIT");

      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
      orders.append("order.noted", "B", 3);
      orders.inOutbox("ALTER SEQUENCE outbox_position_seq RESTART");
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> append(session))
          .returns("40001", SQLException::getSQLState);
      statement.execute("ROLLBACK");
      append(session);
    }
    assertThat(orders.rows("SELECT flow_id FROM outbox.outbox ORDER BY position"))
        .containsExactly("A", "B", "B", "A", "B", "A");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void effectsAreRolledBackIfSetvalComesBetweenTheRowsOfOneInsert() throws Exception {
    try (var session = connect(orders(Engine.POSTGRES))) {
      var insert =
          """
          INSERT INTO inbox.effect (event_id, flow_id, seq, kind, held)
          SELECT 'A-' || seq, 'A', seq, 'order.noted', setval('inbox.effect_position_seq', 100 / seq)
          FROM generate_series(1, 2) AS seq\
          """;

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> execute(session, insert))
          .returns("40001", SQLException::getSQLState);
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void upstreamFailsVisiblyWhileItsSourceHasARefusedChange() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    append(orders);
    awaitAll(payments);

    payments.inSource("orders", "ALTER SEQUENCE effect_position_seq CACHE 20000");

    eventually(() -> {
      append(orders);
      assertThat(payments.consumer("/upstreams").at("/items/0/error").asText())
          .contains("run ALTER SEQUENCE");
    });
    assertThat(payments.consumer("/sources").toString()).contains("run ALTER SEQUENCE");
    assertThat(payments.consumer("/health/ready").toString()).contains("unusable_sources");

    payments.inSource("orders", "ALTER SEQUENCE effect_position_seq CACHE 1");

    awaitAll(payments);
    eventually(() ->
        assertThat(payments.consumer("/upstreams").at("/items/0/state").asText())
            .isEqualTo("reading"));
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void strandedEventOfAnOlderReplicaArrivesAfterARestart() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    append(orders);
    orders.inOutbox("SELECT setval('outbox_position_seq', 20)");
    append(orders);
    awaitAll(payments);
    orders.stop();
    sent.add("A-3");
    orders.inOutbox(
        """
        SELECT append('A', 'order.noted', event_id => 'A-3');
        UPDATE outbox_log SET position = 2 WHERE seq = 3; UPDATE outbox_pending SET position = 2 WHERE seq = 3\
        """);

    orders.restart();

    awaitAll(payments);
    append(orders);
    awaitAll(payments);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void settingsOfTheDatabaseDoNotMatter() throws Exception {
    var node = node("orders", tunedDatabase()).define("order", "").start("");
    var payments = node("payments", tunedDatabase()).start(upstreams(node.asUpstream(BEGINNING)));

    append(node);
    try (var session = connect(node)) {
      append(session);
    }

    awaitAll(payments);
    assertThat(
            node.rows("SELECT event_id FROM outbox.outbox WHERE traceparent IS NULL ORDER BY seq"))
        .isEqualTo(sent);
  }

  @Test
  void sqliteFilesMayBeRebuiltWhileTheNodeIsStopped() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    append(orders);
    awaitAll(payments);
    orders.stop();
    payments.stop();
    for (var sql : List.of("PRAGMA journal_mode = DELETE", "VACUUM", "ANALYZE")) {
      orders.inOutbox(sql);
      payments.inSource("orders", sql);
    }
    try (var file =
            DriverManager.getConnection(
                "jdbc:sqlite:" + orders.folder.resolve("data/orders/producer.db"));
        var statement = file.createStatement()) {
      for (var sql : List.of("PRAGMA page_size = 16384", "PRAGMA auto_vacuum = FULL", "VACUUM")) {
        statement.execute(sql);
      }
    }
    orders.restart();
    payments.restart();

    append(orders);

    awaitAll(payments);
  }

  private static Optional<String> tunedDatabase() throws SQLException {
    var url = PostgresServer.newDatabase("template1");
    try (var admin = DriverManager.getConnection(url);
        var statement = admin.createStatement()) {
      for (var setting : SETTINGS) {
        statement.execute("ALTER DATABASE " + admin.getCatalog() + " SET " + setting);
      }
    }
    return Optional.of(url);
  }
}
