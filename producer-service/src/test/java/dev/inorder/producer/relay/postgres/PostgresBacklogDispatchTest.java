package dev.inorder.producer.relay.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.relay.BacklogDispatchContract;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.lang.reflect.Proxy;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresBacklogDispatchTest extends BacklogDispatchContract {
  private static final String READ_SO_FAR =
      """
      SELECT sum(pg_stat_get_xact_tuples_returned(oid) + pg_stat_get_xact_blocks_fetched(oid))
      FROM pg_class WHERE relnamespace = to_regnamespace(current_schema())\
      """;
  private static final String APPEND_FLOWS =
      """
      INSERT INTO outbox (event_id, flow_id, seq, body)
      SELECT ?1 || n, ?1 || n, 1, '{}' FROM generate_series(1, ?2) AS n\
      """;
  private static final String QUARANTINE_ALL =
      """
      INSERT INTO quarantine (event_id, flow_id, seq, reason, since)
      SELECT event_id, flow_id, seq, 'id_conflict', '2030-01-01T00:00:00Z' FROM unsent\
      """;

  /** Not shared: any open transaction on a server makes scans read dead index entries again. */
  @AutoClose private static PostgresServer server;

  /** The most rows and pages that one transaction has read. The tests run one at a time. */
  private static final AtomicLong COST = new AtomicLong();

  @BeforeAll
  static void startServer() {
    server = PostgresServer.with("fsync=off", "autovacuum=off");
  }

  PostgresBacklogDispatchTest() {
    super(
        counted(
            PostgresDatabase.open(
                server.place(), ProducerSchema.POSTGRES, InstantSource.system(), ignored -> {})));
  }

  /** Statistics are absent, from an outbox without a backlog, or current. */
  @ParameterizedTest
  @ValueSource(strings = {"never", "before", "after"})
  void postgresReadsNoMoreForALongerBacklog(String analyzed) throws InterruptedException {
    run(APPEND, "long", LONG / 2, "{}", 1, 1);
    if (analyzed.equals("before")) {
      run("ANALYZE");
    }
    run(APPEND, "long", LONG, "{}", LONG / 2 + 1, 0);
    if (analyzed.equals("after")) {
      run("ANALYZE");
    }
    // The first claim moves the cursor past the backlog.
    deliverClaims(1, 500);
    COST.set(0);

    // The server switches to generic plans after ten executions.
    for (int round = 0; round < 12; round++) {
      failAndDeliver(new FlowId("long"));
    }

    assertThat(COST).hasValueBetween(1, 5_000);
  }

  /** The plans are made while the tables are empty, and are kept while they fill. */
  @ParameterizedTest
  @ValueSource(strings = {"backlog", "quarantine", "old snapshot"})
  void claimCostDoesNotGrow(String burden) throws InterruptedException, SQLException {
    server.query("VACUUM ANALYZE");
    for (int round = 0; round < 12; round++) {
      run(APPEND_FLOWS, "warm" + round + "-", 1);
      deliverClaims(1, 500);
    }
    long before = costOfClaims("a", 0);

    try (var other = DriverManager.getConnection(server.url());
        var statement = other.createStatement()) {
      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_current_xact_id()");
      if (!burden.equals("backlog")) {
        run(APPEND_FLOWS, "burden", LONG);
        if (burden.equals("quarantine")) {
          run(QUARANTINE_ALL);
        }
        assertThat(deliverClaims(burden.equals("quarantine") ? 1 : LONG / 1_000, 1_000))
            .hasSize(burden.equals("quarantine") ? 0 : LONG);
      }

      assertThat(costOfClaims("b", burden.equals("backlog") ? LONG : 0)).isLessThan(2 * before);
    }
  }

  @Test
  void eventsRestoredWithTransactionIdsFromTheFutureAreClaimed() throws InterruptedException {
    deliverClaims(1, 500);
    run(APPEND_FLOWS, "f", 2);
    run("UPDATE outbox_pending SET transaction = '999999999999' WHERE flow_id = 'f1'");
    run("UPDATE dispatch_state SET cursor = '888888888888-0-9223372036854775807'");

    assertThat(deliverClaims(1, 500)).containsExactly("f1", "f2");
  }

  private long costOfClaims(String prefix, int more) throws InterruptedException {
    run(APPEND_FLOWS, prefix, 2_000 + more);
    COST.set(0);
    assertThat(deliverClaims(4, 500)).hasSize(2_000);
    return COST.get();
  }

  @SuppressWarnings("unchecked")
  private static Database counted(Database database) {
    return (Database)
        Proxy.newProxyInstance(
            Database.class.getClassLoader(),
            new Class<?>[] {Database.class},
            (ignored, method, arguments) ->
                method.getName().equals("writeReadCommitted")
                    ? database.writeReadCommitted(
                        tx -> count(tx, (Function<Transaction, Object>) arguments[0]))
                    : method.invoke(database, arguments));
  }

  private static Object count(Transaction tx, Function<Transaction, Object> work) {
    long before = tx.find(READ_SO_FAR, row -> row.integer(1)).orElseThrow();
    var result = work.apply(tx);
    COST.accumulateAndGet(
        tx.find(READ_SO_FAR, row -> row.integer(1)).orElseThrow() - before, Math::max);
    return result;
  }
}
