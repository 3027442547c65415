package dev.inorder.libraries;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.client.AppendRefusedException;
import dev.inorder.client.Handler;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Transactions;
import dev.inorder.client.Worker;
import dev.inorder.fixtures.PgBouncer;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** With every adapter, only the worker commits, and each event's write takes effect once. */
@EnabledIf(Stack.NEEDED)
@Tag("proof")
class AdapterContractIT extends WorkerFixture {
  /** What a handler does with its connection after its write. */
  private interface Mistake {
    void make(Connection connection) throws Exception;
  }

  private static final String REMEDY = "(?s).*([Rr]eturn (to commit|from the handler)|savepoint).*";

  @SuppressWarnings("NullAway.Init")
  @TempDir
  Path folder;

  @ParameterizedTest
  @EnumSource(Adapter.class)
  void scriptThatCommitsBeforeALaterEventFailsLosesNothing(Adapter adapter) throws Exception {
    queue(Collections.nCopies(300, "A").toArray(String[]::new));
    var commits = new AtomicBoolean(true);
    var throwsOnce = new AtomicBoolean(true);
    run(
        adapter,
        Stack.POOL,
        (connection, event) -> {
          write(connection, event);
          if (event.seq() == 130 && commits.getAndSet(false)) {
            Stack.execute(connection, "BEGIN; SELECT 1; COMMIT;");
          } else if (event.seq() == 131 && throwsOnce.getAndSet(false)) {
            throw new IllegalStateException("once");
          }
        });
    Stack.awaitLag(name, 0);
    assertThat(effects()).isEqualTo(labels(300));
  }

  @ParameterizedTest
  @EnumSource(Adapter.class)
  void handlerThatEndsItsTransactionFailsWithTheRemedy(Adapter adapter) throws Exception {
    assertEachFailsAlone(adapter, Stack.POOL, jdbcMistakes());
  }

  @ParameterizedTest
  @EnumSource(Adapter.class)
  void libraryThatCommitsFailsWithTheRemedy(Adapter adapter) throws Exception {
    // Liquibase rolls back and returns, and Flyway may follow in the same batch.
    Files.writeString(folder.resolve("V1__first.sql"), "SELECT 1;");
    Files.writeString(
        folder.resolve("changes.sql"), "--liquibase formatted sql\n--changeset a:1\nSELECT 1;");
    Map<String, Mistake> mistakes = new LinkedHashMap<>();
    mistakes.put(
        "jooqTransaction",
        connection -> DSL.using(connection, SQLDialect.POSTGRES).transaction(inner -> {}));
    mistakes.put("jooqLoader", this::load);
    mistakes.put(
        "flyway",
        connection ->
            Flyway.configure()
                .dataSource(new SingleConnectionDataSource(connection, true))
                .locations("filesystem:" + folder)
                .load()
                .migrate());
    mistakes.put(
        "liquibase",
        connection ->
            new Liquibase(
                    "changes.sql",
                    new DirectoryResourceAccessor(folder),
                    new JdbcConnection(connection))
                .update(""));
    assertEachFailsAlone(adapter, Stack.POOL, mistakes);
  }

  private void load(Connection connection) throws Exception {
    var event = DSL.field("event", String.class);
    DSL.using(connection, SQLDialect.POSTGRES)
        .loadInto(DSL.table(name))
        .commitEach()
        .loadArrays(new Object[] {"first"}, new Object[] {"second"})
        .fields(event)
        .execute();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "autosave=always&cleanupSavepoints=true",
        "autosave=conservative&prepareThreshold=1&defaultRowFetchSize=1",
        "preferQueryMode=simple"
      })
  void driverSettingsDoNotLetACommitThrough(String settings) throws Exception {
    var dataSource = new DriverManagerDataSource(Stack.APP_URL + "&" + settings);
    assertEachFailsAlone(Adapter.SPRING_JDBC, dataSource, scripts());
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void pgBouncerDoesNotLetACommitThrough() throws Exception {
    try (var pooler =
        new PgBouncer(Stack.POSTGRES, "ignore_startup_parameters = extra_float_digits")) {
      var dataSource = new DriverManagerDataSource(pooler.url() + "&prepareThreshold=0");
      assertEachFailsAlone(Adapter.PLAIN, dataSource, scripts());
    }
  }

  private static Map<String, Mistake> scripts() {
    Map<String, Mistake> mistakes = new LinkedHashMap<>();
    for (var script :
        List.of(
            "BEGIN; SELECT 1; COMMIT",
            "END",
            "COMMIT AND CHAIN",
            "ROLLBACK",
            "ROLLBACK AND CHAIN",
            "CLOSE ALL",
            "CLOSE ALL; COMMIT",
            "CLOSE ALL; RESET ALL; COMMIT",
            "SET CONSTRAINTS ALL IMMEDIATE; COMMIT",
            "SET CONSTRAINTS ALL IMMEDIATE; CLOSE ALL; COMMIT",
            "DO 'BEGIN SET CONSTRAINTS ALL IMMEDIATE; SET CONSTRAINTS ALL IMMEDIATE; END'; CLOSE ALL; END")) {
      mistakes.put(script.replaceAll("\\W", ""), connection -> Stack.execute(connection, script));
    }
    mistakes.put("swallowedCommit", connection -> swallow(connection, "COMMIT"));
    return mistakes;
  }

  private Map<String, Mistake> jdbcMistakes() {
    var mistakes = scripts();
    mistakes.put("commit", Connection::commit);
    mistakes.put("rollback", Connection::rollback);
    mistakes.put("unwrap", connection -> driver(connection).commit());
    mistakes.put(
        "statement",
        connection -> {
          try (var statement = connection.createStatement()) {
            statement.getConnection().commit();
          }
        });
    mistakes.put(
        "jdbcTemplate",
        connection ->
            new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                .execute(
                    (ConnectionCallback<Boolean>)
                        own -> {
                          own.setAutoCommit(true);
                          return true;
                        }));
    mistakes.put(
        "autocommitAfterRollback",
        connection -> {
          driver(connection).rollback();
          driver(connection).setAutoCommit(true);
        });
    mistakes.put("swallowedError", connection -> swallow(connection, "SELECT 1 / 0"));
    mistakes.put(
        "caughtRefusal",
        connection ->
            assertThatThrownBy(() ->
                    new Outbox()
                        .append(connection, NewEvent.of(name, "log.a", "{}").withExpectedSeq(9)))
                .isInstanceOf(AppendRefusedException.class));
    mistakes.put(
        "caughtInvalidPayload",
        connection ->
            assertThatThrownBy(() -> new Outbox().append(connection, name, "log.a", "[]"))
                .isInstanceOf(AppendRefusedException.class));
    return mistakes;
  }

  /**
   * A later event's commit would no longer be refused, and would take the writes before it along.
   */
  @ParameterizedTest
  @EnumSource(Adapter.class)
  void noEventRunsAfterASwallowedCommitOfItsBatch(Adapter adapter) throws Exception {
    queue(Collections.nCopies(60, "A").toArray(String[]::new));
    Set<Long> committing = new ConcurrentSkipListSet<>(List.of(21L, 23L));
    run(
        adapter,
        Stack.POOL,
        (connection, event) -> {
          write(connection, event);
          if (committing.remove(event.seq())) {
            swallow(connection, "COMMIT");
          }
        });
    Stack.awaitLag(name, 0);
    assertThat(committing).isEmpty();
    assertThat(effects()).isEqualTo(labels(60));
  }

  @Test
  void batchNeedsTwoStatementsAndAnIdlePollOne() throws Exception {
    queue(Collections.nCopies(20, "A").toArray(String[]::new));
    List<String> transactions = new CopyOnWriteArrayList<>();
    var calls = new StringBuilder();
    Transactions counting =
        work -> {
          try (var connection = Stack.transaction()) {
            calls.setLength(0);
            work.run(
                (Connection)
                    Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Connection.class},
                        (proxy, method, arguments) -> {
                          calls.append(method.getName().endsWith("Statement") ? "S" : "");
                          return method.invoke(connection, arguments);
                        }));
            connection.commit();
            transactions.add(calls.toString());
          }
        };
    start(Worker.builder(counting, name, (connection, event) -> calls.append("e")).batchSize(100));

    Stack.eventually(() -> assertThat(transactions).contains("S"));
    // Version 13 does not report the end of a transaction, so the worker asks after each event.
    var pattern =
        Stack.query("SHOW server_version").get(0).startsWith("13.") ? "S((eS)+S)?" : "S(e+S)?";
    // The first also looks up the consumer's functions.
    assertThat(List.copyOf(transactions).stream().skip(1))
        .anyMatch(each -> each.matches(".*e.*e.*"))
        .allMatch(each -> each.matches(pattern));
  }

  @ParameterizedTest
  @EnumSource(names = {"SPRING_JDBC", "SPRING_JPA"})
  void callbacksOfTheCommitAreGuardedToo(Adapter adapter) throws Exception {
    var jdbc = new JdbcTemplate(Stack.POOL);
    assertEachFailsAlone(
        adapter,
        Stack.POOL,
        Map.of(
            "commit", connection -> beforeCommit(() -> jdbc.execute("COMMIT")),
            "rollback", connection -> beforeCommit(() -> jdbc.execute("ROLLBACK")),
            "swallowed", connection -> beforeCommit(() -> swallow(connection, "SELECT 1 / 0")),
            "completion",
                connection ->
                    TransactionSynchronizationManager.registerSynchronization(
                        new TransactionSynchronization() {
                          @Override
                          public void beforeCompletion() {
                            // Spring only logs this error.
                            jdbc.execute("SELECT 1 / 0");
                          }
                        })));
  }

  /** It does not take part in JPA's transaction, but begins and commits one on its connection. */
  @Test
  void jdbcManagerInsideAJpaHandlerCannotCommit() throws Exception {
    var inner = new TransactionTemplate(Adapter.SPRING_JDBC.manager(Stack.POOL));
    assertEachFailsAlone(
        Adapter.SPRING_JPA,
        Stack.POOL,
        Map.of("inner", connection -> inner.executeWithoutResult(status -> {})));
  }

  private static void beforeCommit(Runnable action) {
    TransactionSynchronizationManager.registerSynchronization(
        new TransactionSynchronization() {
          @Override
          public void beforeCommit(boolean readOnly) {
            action.run();
          }
        });
  }

  @ParameterizedTest
  @EnumSource(Adapter.class)
  void savepointsAndSettingsOfAHandlerDoNoHarm(Adapter adapter) throws Exception {
    queue("A", "A", "A", "A");
    var calls = new AtomicInteger();
    run(
        adapter,
        Stack.POOL,
        (connection, event) -> {
          calls.incrementAndGet();
          var savepoint = connection.setSavepoint();
          swallow(connection, "SELECT 1 / 0");
          connection.rollback(savepoint);
          Stack.execute(connection, "SET LOCAL default_transaction_read_only = off");
          Stack.execute(connection, "SET CONSTRAINTS ALL IMMEDIATE; RESET ALL");
          write(connection, event);
        });
    Stack.awaitLag(name, 0);
    assertThat(effects()).isEqualTo(labels(4));
    assertThat(calls).hasValue(4);
  }

  @ParameterizedTest
  @EnumSource(Adapter.class)
  void lostConnectionLosesAndRepeatsNothing(Adapter adapter) throws Exception {
    queue(Collections.nCopies(10, "A").toArray(String[]::new));
    var isFirst = new AtomicBoolean(true);
    run(
        adapter,
        Stack.POOL,
        (connection, event) -> {
          write(connection, event);
          assertThat(event.attempt()).isEqualTo(1);
          if (event.seq() == 5 && isFirst.getAndSet(false)) {
            Stack.execute(connection, "SELECT pg_terminate_backend(pg_backend_pid())");
          }
        });
    Stack.awaitLag(name, 0);
    assertThat(effects()).isEqualTo(labels(10));
  }

  @ParameterizedTest
  @EnumSource(Adapter.class)
  void workerThatIsKilledInItsTransactionLosesAndRepeatsNothing(Adapter adapter) throws Exception {
    queue(Collections.nCopies(10, "A").toArray(String[]::new));
    var output = folder.resolve("output");
    var process = Stack.launch(Victim.class, output, adapter.name(), Stack.APP_URL, name);
    try {
      Stack.eventually(() -> assertThat(Files.readString(output)).contains("wrote seq 5"));
    } finally {
      process.destroyForcibly();
    }
    run(adapter, Stack.POOL, this::write);
    Stack.awaitLag(name, 0);
    assertThat(effects()).isEqualTo(labels(10));
  }

  /** Hangs after it has written seq 5. The arguments are the adapter, database and subscription. */
  static final class Victim {
    public static void main(String[] arguments) {
      var name = arguments[2];
      Adapter.valueOf(arguments[0])
          .start(
              new DriverManagerDataSource(arguments[1]),
              name,
              (connection, event) -> {
                new JdbcTemplate(new SingleConnectionDataSource(connection, true))
                    .update("INSERT INTO %s (event) VALUES (?)".formatted(name), "A" + event.seq());
                System.out.println("wrote seq " + event.seq());
                new CountDownLatch(event.seq() == 5 ? 1 : 0).await();
              });
    }
  }

  /** Each mistake is made at seq 2 of a flow of its name, in batches with sound events. */
  private void assertEachFailsAlone(
      Adapter adapter, DataSource dataSource, Map<String, Mistake> mistakes) throws Exception {
    var flows = mistakes.keySet();
    queue(
        flows.stream()
            .flatMap(flow -> List.of("A", "A", "A", flow, flow, flow).stream())
            .toArray(String[]::new));
    var worker =
        run(
            adapter,
            dataSource,
            (connection, event) -> {
              write(connection, event);
              if (event.seq() == 2 && flows.contains(flow(event))) {
                requireNonNull(mistakes.get(flow(event))).make(connection);
              }
            });

    for (var flow : flows) {
      Stack.eventually(() -> assertThat(failure(flow)).contains("\"error\""));
      assertThat(failure(flow)).as(flow).matches(REMEDY);
    }
    Stack.awaitLag(name, 2 * flows.size());
    worker.close();
    assertThat(effects())
        .filteredOn(label -> !label.matches("A\\d+"))
        .containsExactlyInAnyOrderElementsOf(flows.stream().map(flow -> flow + 1).toList());
    assertThat(effects())
        .filteredOn(label -> label.matches("A\\d+"))
        .isEqualTo(labels(3 * flows.size()));
  }

  private String failure(String flow) {
    return Stack.request(Stack.CONSUMER, "GET", "/projection/%s:%s".formatted(name, flow), "")
        .path("subscriptions")
        .toString();
  }

  private AutoCloseable run(Adapter adapter, DataSource dataSource, Handler handler) {
    return closeLater(adapter.start(dataSource, name, handler));
  }

  private String flow(ReceivedEvent event) {
    return event.flowId().substring(name.length() + 1);
  }

  private static Connection driver(Connection connection) throws SQLException {
    return (Connection) connection.unwrap(PGConnection.class);
  }

  private static void swallow(Connection connection, String sql) {
    assertThatThrownBy(() -> Stack.execute(connection, sql)).isInstanceOf(SQLException.class);
  }

  private static List<String> labels(int last) {
    return IntStream.rangeClosed(1, last).mapToObj(seq -> "A" + seq).toList();
  }
}
