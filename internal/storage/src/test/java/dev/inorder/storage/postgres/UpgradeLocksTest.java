package dev.inorder.storage.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.schema.SchemaScript;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class UpgradeLocksTest {
  private static final List<String> FIRST =
      List.of("001-note.sql", "002-counter.sql", "003-total.sql");

  private final String url = PostgresServer.newPlace();
  private final List<String> waits = new CopyOnWriteArrayList<>();
  private final List<Connection> connections = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  @BeforeEach
  void install() {
    open(schema());
  }

  @AfterEach
  void disconnect() throws SQLException {
    for (var connection : connections) {
      connection.close();
    }
    threads.close();
  }

  @Test
  void warningOfAMigrationIsReported() {
    open(schema("004-change-all.sql"));

    assertThat(waits).containsOnlyOnce("check the notes");
  }

  @Test
  void slowTransactionIsNamedAndHoldsUpNoOtherCall() throws Exception {
    var slow = begin("TABLE counter");
    var upgrade = upgrade("004-change-all.sql");

    awaitWait(
        "the transaction of process %s (role inorder"
            .formatted(ask(slow, "SELECT pg_backend_pid()")));
    begin("SET lock_timeout = 1; INSERT INTO note VALUES ('a', 1); TABLE total").commit();
    run(slow, "INSERT INTO note VALUES ('b', 1); COMMIT");

    upgrade.get();
    assertThat(ask(begin(""), "SELECT notes || ' ' || version FROM total")).isEqualTo("2 4");
  }

  @Test
  void lockRequestTimesOutAndIsRepeatedAfterTheTransactionThatBlockedIt() throws Exception {
    var first = begin("TABLE note");
    var upgrade = upgrade("004-change-all.sql");
    awaitWait("is waiting for");
    var second = begin("TABLE counter");
    first.commit();

    awaitWait("could not lock counter");
    awaitWait("the transaction of process %s ".formatted(ask(second, "SELECT pg_backend_pid()")));
    begin("SET lock_timeout = 1; TABLE total").commit();
    second.commit();

    upgrade.get();
    assertThat(ask(begin(""), "SELECT version FROM total")).isEqualTo("4");
  }

  /** Opposite orders leave a gap only while one of the two clients is idle. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "TABLE total; WORK; TABLE note | TABLE counter; WORK; TABLE note | TABLE counter; WORK; TABLE note",
        "TABLE note; WORK; TABLE counter | TABLE counter; WORK; TABLE note; COMMIT; SELECT pg_sleep(random() / 10)"
      })
  void overlappingTransactionsNeverFail(String transactions) throws Exception {
    var isDone = new AtomicBoolean();
    var calls = List.of(transactions.split(" [|] ", -1));
    var started = new CountDownLatch(calls.size());
    List<Future<?>> clients = new ArrayList<>();
    for (var call : calls) {
      var connection = begin("");
      clients.add(
          threads.submit(() -> {
            started.countDown();
            while (!isDone.get()) {
              run(connection, call.replace("WORK", "SELECT pg_sleep(random() / 100)"));
              connection.commit();
            }
            return true;
          }));
    }
    started.await();

    upgrade("004-change-all.sql").get();

    isDone.set(true);
    for (var client : clients) {
      assertThat(client.get()).isEqualTo(true);
    }
    assertThat(ask(begin(""), "SELECT version FROM total")).isEqualTo("4");
  }

  @Test
  void migrationThatOnlyAddsTablesWaitsForNobody() throws Exception {
    begin("LOCK note, counter IN ROW EXCLUSIVE MODE");

    upgrade("004-add-table.sql").get();

    assertThat(ask(begin(""), "SELECT count(*) FROM mark")).isEqualTo("0");
  }

  @Test
  void upgradeStartsAgainAfterADeadlockOverARow() throws Exception {
    var replica = begin("SET deadlock_timeout = '1min'; UPDATE counter SET number = 1");
    var upgrade = upgrade("004-change-row.sql");
    await()
        .until(
            () ->
                ask(
                    replica,
                    "SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid))"),
            count -> !count.equals("0"));

    run(replica, "INSERT INTO note VALUES ('a', 1); COMMIT");

    upgrade.get();
    assertThat(ask(begin(""), "TABLE counter")).isEqualTo("11");
  }

  @Test
  void scriptGivesUpIfItsOwnTransactionBlocksTheApplication() throws Exception {
    var tool =
        begin(
            "CREATE TABLE orders (id integer); COMMIT; BEGIN; ALTER TABLE orders ADD total integer");
    var application = begin("TABLE note");
    var call = threads.submit(() -> ask(application, "SELECT count(*) FROM orders"));
    var script =
        new SchemaScript(
            schema("004-change-all.sql"), "test", ask(tool, "SELECT current_schema()"), List.of());

    assertThatThrownBy(() -> run(tool, script.upgrade(FIRST.size())))
        .hasMessageContaining("needs a transaction of its own");
    assertThat(call.get()).isEqualTo("0");
  }

  private Future<?> upgrade(String script) {
    return threads.submit(() -> open(schema(script)));
  }

  private void open(Schema schema) {
    PostgresDatabase.open(
            url,
            schema,
            InstantSource.system(),
            event -> {
              if (event instanceof DatabaseEvent.MigrationWarning(var name, var cause)) {
                waits.add(cause);
              }
            })
        .close();
  }

  /** The migration lock is per service, so other tests do not wait for this one. */
  private static Schema schema(String... more) {
    var scripts = new ArrayList<>(FIRST);
    scripts.addAll(List.of(more));
    return new Schema(280, UpgradeLocksTest.class, scripts);
  }

  private void awaitWait(String part) {
    await().untilAsserted(() -> assertThat(waits).anyMatch(cause -> cause.contains(part)));
  }

  private Connection begin(String sql) throws SQLException {
    var connection = DriverManager.getConnection(url);
    connections.add(connection);
    connection.setAutoCommit(false);
    run(connection, sql);
    return connection;
  }

  private static void run(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static String ask(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement();
        var result = statement.executeQuery(sql)) {
      result.next();
      return result.getString(1);
    }
  }
}
