package dev.inorder.system.release;

import static dev.inorder.fixtures.Takes.confirming;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Takes;
import dev.inorder.system.handlers.Jdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * An application that appends and takes in SQL all the time. Each client has a flow of its own, and
 * retries only the serialization failures that its isolation level must expect.
 */
final class LiveUpgradeLoad implements AutoCloseable {
  private static final String TABLES =
      """
      CREATE TABLE public.appended (flow_id text, seq bigint);
      CREATE TABLE public.handled (position bigserial, flow_id text, seq bigint);
      SELECT outbox.append('live:' || name, 'order.placed', '{"total":1}')
      FROM unnest('{plain,with-id,after-read,snapshot,worker,second-worker}'::text[]) AS name
      """;
  private static final String TAKE =
      confirming(
          "INSERT INTO public.handled (flow_id, seq) SELECT flow_id, seq FROM inbox.take('stock', 50) RETURNING 1");
  private static final String WORK = "SELECT pg_sleep(0.02)";

  private final String url;
  private final Duration pause;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<AtomicInteger> commits = new CopyOnWriteArrayList<>();
  private final List<SQLException> failures = new CopyOnWriteArrayList<>();
  private volatile boolean isStopped;

  /** A long test needs a pause between transactions, or a slow machine builds up a backlog. */
  LiveUpgradeLoad(String url, Duration pause) throws SQLException {
    this.url = url;
    this.pause = pause;
    ReleasedData.execute(url, TABLES);
    ReleasedData.execute(url, Takes.ADOPT_DONE);
    var committed = Connection.TRANSACTION_READ_COMMITTED;
    start(committed, append("plain", ""), WORK);
    start(committed, WORK, append("with-id", ", event_id => gen_random_uuid()::text"));
    start(
        committed,
        "SELECT seq FROM outbox.flow WHERE flow_id = 'live:after-read'",
        WORK,
        append("after-read", ""));
    start(Connection.TRANSACTION_REPEATABLE_READ, WORK, append("snapshot", ""));
    start(committed, TAKE, WORK, append("worker", ""));
    start(
        committed,
        "SELECT inbox.fail('stock', 'none', 1, '')",
        TAKE,
        WORK,
        append("second-worker", ""));
  }

  /** Returns once every client has begun and committed another transaction. */
  void awaitProgress() {
    var before = commits.stream().map(AtomicInteger::get).toList();
    for (int i = 0; i < before.size(); i++) {
      var count = commits.get(i);
      int wanted = before.get(i) + 2;
      await().until(() -> count.get() >= wanted || !failures.isEmpty());
    }
    assertThat(failures).isEmpty();
  }

  /** Stops the clients, takes the rest, and compares what was handled with what was appended. */
  void assertEachEventIsHandledOnceAndInOrder() throws SQLException {
    close();
    assertThat(failures).isEmpty();
    var live = " WHERE flow_id LIKE 'live:%' AND seq > 1 ORDER BY flow_id, ";
    try (var connection = DriverManager.getConnection(url)) {
      var appended =
          Jdbc.run(connection, "SELECT (flow_id, seq) FROM public.appended" + live + "seq");
      await()
          .untilAsserted(() -> {
            Jdbc.run(connection, TAKE);
            assertThat(
                    Jdbc.run(
                        connection,
                        "SELECT (flow_id, seq) FROM public.handled" + live + "position"))
                .isEqualTo(appended);
          });
    }
  }

  @Override
  public void close() {
    isStopped = true;
    threads.close();
  }

  private static String append(String client, String more) {
    return "INSERT INTO public.appended SELECT '%1$s', outbox.append('%1$s', 'order.item_added', '{}'%2$s)"
        .formatted("live:" + client, more);
  }

  private void start(int isolation, String... statements) {
    var count = new AtomicInteger();
    commits.add(count);
    threads.execute(() -> {
      try (var connection = DriverManager.getConnection(url)) {
        connection.setAutoCommit(false);
        connection.setTransactionIsolation(isolation);
        while (!isStopped) {
          count.addAndGet(commit(connection, statements) ? 1 : 0);
          LockSupport.parkNanos(pause.toNanos());
        }
      } catch (SQLException e) {
        failures.add(e);
      }
    });
  }

  private static boolean commit(Connection connection, String... statements) throws SQLException {
    try {
      for (var statement : statements) {
        Jdbc.run(connection, statement);
      }
      connection.commit();
      return true;
    } catch (SQLException e) {
      connection.rollback();
      if ("40001".equals(e.getSQLState())
          && connection.getTransactionIsolation() != Connection.TRANSACTION_READ_COMMITTED) {
        return false;
      }
      throw e;
    }
  }
}
