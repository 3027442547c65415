package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inorder.fixtures.Engine;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Events arrive once and in order after the changes that an administrator may make. */
class TunedDatabaseTest extends Network {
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

  private final List<String> sent = new ArrayList<>();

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
    var orders = orders(Engine.POSTGRES);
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
      while (!appenders.stream().allMatch(Future::isDone)) {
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

  /** The session plays an applier, which takes its snapshot before it waits for its turn. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void effectWithAnOlderSnapshotDoesNotFillAHoleAfterSetval() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    append(orders);
    awaitAll(payments);
    try (var session = connect(payments);
        var statement = session.createStatement()) {
      statement.execute("SET ROLE " + roleWithOnlyTableGrants(session));
      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
      payments.inSource("orders", "SELECT nextval('effect_position_seq')");
      append(orders);
      awaitAll(payments);
      payments.inSource("orders", "SELECT setval('effect_position_seq', 1)");
      var insert =
          "INSERT INTO inbox_orders.effect (event_id, flow_id, seq, kind, held) VALUES ('B-1', 'B', 1, 'order.noted', 0)";

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> statement.execute(insert))
          .returns("40001", SQLException::getSQLState);
      statement.execute("ROLLBACK");
      statement.execute(insert);
    }
    assertThat(payments.rows("SELECT event_id FROM inbox_orders.effect ORDER BY position"))
        .containsExactly("A-1", "A-2", "B-1");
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
  void servicesWithoutPrivilegesOnTheSequencesDoNotFillHolesAfterSetval() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    try (var outbox = connect(orders);
        var inbox = connect(payments)) {
      restartWithOnlyTableGrants(orders, outbox);
      restartWithOnlyTableGrants(payments, inbox);

      for (int value : List.of(100, 10)) {
        execute(outbox, "SELECT setval('outbox.outbox_position_seq', %d)".formatted(value));
        execute(inbox, "SELECT setval('inbox_orders.effect_position_seq', %d)".formatted(value));
        append(orders);
        awaitAll(payments);
      }
    }
    assertThat(orders.rows("SELECT event_id FROM outbox.outbox ORDER BY position")).isEqualTo(sent);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void stallIsReportedAfterTheSequenceOfAnEmptiedTableIsRestarted() throws Exception {
    var orders = orders(Engine.POSTGRES);
    try (var admin = connect(orders)) {
      restartWithOnlyTableGrants(orders, admin);
      assertThat(orders.consumer("PUT", "/flow-types/order", "{'type':'order'}").status())
          .isEqualTo(201);
      deliver(orders, "A", 2);
      eventually(() -> assertThat(orders.rows("SELECT flow_id FROM inbox.stall")).hasSize(1));
      var cursor = orders.consumer("/progress").path("next").asText();
      execute(admin, "ALTER SEQUENCE inbox.stall_position_seq RESTART");
      assertThat(orders.consumer("/progress?after=" + cursor).findValuesAsText("flow_id"))
          .as("the cursor stays valid")
          .isEmpty();
      deliver(orders, "A", 1);
      eventually(() -> assertThat(orders.rows("SELECT flow_id FROM inbox.stall")).isEmpty());

      deliver(orders, "B", 2);

      eventually(() -> assertThat(orders.rows("SELECT flow_id FROM inbox.stall")).hasSize(1));
      assertThat(orders.consumer("/progress?after=" + cursor).findValuesAsText("flow_id"))
          .contains("B");
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void triggersWorkInARenamedSchemaButNotOnAnotherRolesTable() throws Exception {
    var orders = orders(Engine.POSTGRES);
    orders.stop();
    try (var session = connect(orders)) {
      var role = roleWithOnlyTableGrants(session);
      execute(
          session,
          """
          GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA inbox TO %1$s; ALTER SCHEMA inbox RENAME TO renamed; SET ROLE %1$s\
          """
              .formatted(role));
      var insert =
          "INSERT INTO renamed.effect (event_id, flow_id, seq, kind, held) VALUES ('A-%1$d', 'A', %1$d, 'order.noted', 0)";

      execute(session, insert.formatted(1));
      orders.rows("SELECT setval('renamed.effect_position_seq', 1, false)");
      execute(session, insert.formatted(2));

      for (var function : List.of("position_refresh", "position_order")) {
        var attach =
            """
            CREATE TEMPORARY TABLE effect (position serial); CREATE TEMPORARY SEQUENCE effect_high_water_mark;
            CREATE TRIGGER mine AFTER INSERT ON effect REFERENCING NEW TABLE AS added EXECUTE FUNCTION renamed.%s();
            INSERT INTO effect DEFAULT VALUES\
            """
                .formatted(function);
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> execute(session, attach))
            .withMessageContaining(function + " is only for Inorder's own tables");
      }
    }
    assertThat(orders.rows("SELECT position FROM renamed.effect ORDER BY seq"))
        .containsExactly("1", "100002");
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

  private void awaitAll(TestNode reader) {
    eventually(() -> assertThat(reader.handled("orders", "A")).isEqualTo(sent));
  }

  private String nextId() {
    sent.add("A-" + (sent.size() + 1));
    return sent.getLast();
  }

  private void append(TestNode producer) {
    assertThat(producer.advance("A", "", "order.noted", nextId()).status()).isEqualTo(201);
  }

  private void append(Connection session) throws SQLException {
    execute(session, "SELECT outbox.append('A', 'order.noted', event_id => '" + nextId() + "')");
  }

  private static void deliver(TestNode consumer, String flow, int seq) {
    var event =
        "{'event_id':'%1$s-%2$d','flow_id':'%1$s','seq':%2$d,'kind':'order.noted','schema':1,'payload':{}}"
            .formatted(flow, seq);
    assertThat(consumer.consumer("POST", "/inbox", event).status()).isEqualTo(202);
  }

  private static void restartWithOnlyTableGrants(TestNode node, Connection admin) throws Exception {
    var role = roleWithOnlyTableGrants(admin);
    node.useDatabase(node.database().orElseThrow().replaceFirst("user=.*", "user=" + role));
    node.restart();
  }

  private static String roleWithOnlyTableGrants(Connection admin) throws SQLException {
    var role = "writer_" + admin.getCatalog();
    execute(
        admin,
        """
        CREATE ROLE %1$s LOGIN;
        DO $$ DECLARE place name; BEGIN
          FOR place IN SELECT nspname FROM pg_namespace WHERE nspname ~ '^(in|out)box' LOOP
            EXECUTE format('GRANT USAGE ON SCHEMA %%1$I TO %1$s;'
              ' GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %%1$I TO %1$s', place);
          END LOOP;
        END $$\
        """
            .formatted(role));
    return role;
  }

  private static void execute(Connection session, String sql) throws SQLException {
    try (var statement = session.createStatement()) {
      statement.execute(sql);
    }
  }

  private static Connection connect(TestNode node) throws SQLException {
    return DriverManager.getConnection(node.database().orElseThrow());
  }

  private static Optional<String> tunedDatabase() throws SQLException {
    var url = newDatabase("template1");
    try (var admin = DriverManager.getConnection(url);
        var statement = admin.createStatement()) {
      for (var setting : SETTINGS) {
        statement.execute("ALTER DATABASE " + admin.getCatalog() + " SET " + setting);
      }
    }
    return Optional.of(url);
  }
}
