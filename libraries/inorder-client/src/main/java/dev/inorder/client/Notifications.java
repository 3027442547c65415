package dev.inorder.client;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.postgresql.PGConnection;

/**
 * Lowers the latency beside a separate node, with PostgreSQL's NOTIFY and LISTEN. Node and workers
 * still poll, so a lost notification only delays an event.
 *
 * <pre>{@code
 * Notifications notifications = Notifications.start(dataSource, List.of(worker));
 * outbox.append(connection, "order:42", "order.paid", "{}");
 * connection.commit();
 * notifications.committed();
 * }</pre>
 *
 * <p>If there are workers, it keeps one of the data source's connections to listen on, except
 * behind a pooler such as PgBouncer.
 */
public final class Notifications implements AutoCloseable {
  private static final long UNTIL_WOKEN = Duration.ofHours(1).toNanos();
  private static final long BACKOFF = Duration.ofSeconds(1).toNanos();
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);

  /** Under load, one notification stands for many commits. */
  private static final long LINGER_PER_COMMIT = Duration.ofMillis(1).toNanos();

  private static final int LINGER_COMMITS = 20;
  private static final int FREE_COMMITS = 3;

  private final DataSource dataSource;
  private final Shutdown shutdown = new Shutdown(CLOSE_TIMEOUT);
  private final Wakeup wakeup = new Wakeup();
  private final AtomicLong commits = new AtomicLong();
  private final List<Thread> threads = new ArrayList<>();

  private Notifications(DataSource dataSource) {
    this.dataSource = requireNonNull(dataSource, "dataSource");
  }

  /** Returns how many nanoseconds to wait before the next one. */
  private interface Step {
    long run() throws Exception;
  }

  /** Starts to wake these workers, which may be none. It does not wait for the database. */
  public static Notifications start(DataSource dataSource, Collection<Worker> workers) {
    var started = new Notifications(dataSource);
    started.spawn("notify", started::send);
    if (!workers.isEmpty()) {
      var listener = new InboxListener(dataSource, List.copyOf(workers), started.shutdown);
      started.spawn("listen", () -> listener.listen() ? 0 : UNTIL_WOKEN);
    }
    return started;
  }

  /** Wakes the node. Call it after a transaction with appends has committed; it returns at once. */
  public void committed() {
    if (commits.getAndIncrement() == 0) {
      wakeup.signal();
    }
  }

  /** Stops, and waits up to a second for its connections to return to the pool. */
  @Override
  public void close() {
    shutdown.begin();
    wakeup.close();
    try {
      for (var thread : threads) {
        NANOSECONDS.timedJoin(thread, shutdown.timeLeft());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private long send() throws Exception {
    wakeup.await(UNTIL_WOKEN);
    long count = commits.getAndSet(0);
    if (count > 0) {
      new JdbcTransactions(dataSource)
          .run(connection -> {
            try (var statement = connection.createStatement()) {
              statement.execute("NOTIFY inorder_outbox");
            }
          });
    }
    return Math.min(count - FREE_COMMITS, LINGER_COMMITS) * LINGER_PER_COMMIT;
  }

  private void spawn(String verb, Step step) {
    threads.add(
        Thread.ofPlatform().name("inorder-" + verb).daemon().start(() -> repeat(verb, step)));
  }

  private void repeat(String verb, Step step) {
    boolean isFailing = false;
    for (long wait = 0; !shutdown.beginsWithin(wait); ) {
      try {
        wait = step.run();
        isFailing = false;
      } catch (Exception e) {
        if (!isFailing && !shutdown.hasBegun()) {
          WorkerLog.DEFAULT.log(
              System.Logger.Level.WARNING,
              "Cannot "
                  + verb
                  + ", so events wait for the next poll; will retry: "
                  + SqlErrors.describe(e));
        }
        isFailing = true;
        wait = BACKOFF;
      }
    }
  }

  /**
   * Wakes workers on the consumer's notifications. No other class needs PostgreSQL's own driver.
   */
  record InboxListener(DataSource dataSource, List<Worker> workers, Shutdown shutdown) {
    /** The connection returns to the pool this often, which replaces one that is broken or old. */
    private static final long TURN = Duration.ofSeconds(10).toNanos();

    private static final int SHUTDOWN_CHECK_MS = 250;
    private static final int NETWORK_TIMEOUT_MS = 10_000;

    /** Listens for one turn. Returns false if that is impossible with this data source. */
    boolean listen() throws SQLException {
      try (var connection = dataSource.getConnection()) {
        int timeout = connection.getNetworkTimeout();
        boolean autoCommit = connection.getAutoCommit();
        connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MS);
        connection.setAutoCommit(true);
        try (var statement = connection.createStatement()) {
          return listen(connection.unwrap(PGConnection.class), statement);
        } finally {
          if (!connection.isClosed()) {
            connection.setAutoCommit(autoCommit);
            connection.setNetworkTimeout(Runnable::run, timeout);
          }
        }
      }
    }

    private boolean listen(PGConnection driver, Statement statement) throws SQLException {
      try (var row = statement.executeQuery("SELECT pg_catalog.pg_backend_pid()")) {
        // A pooler announces a process ID of its own, and would lend the session to other clients.
        if (!row.next()
            || row.getInt(1) != driver.getBackendPID()
            || driver.getPrepareThreshold() == 0) {
          WorkerLog.DEFAULT.log(
              System.Logger.Level.INFO,
              "Cannot listen behind a connection pooler or with prepareThreshold=0, so the workers only poll");
          return false;
        }
      }
      statement.execute("LISTEN inorder_inbox");
      try {
        workers.forEach(Worker::wake);
        forward(driver);
      } finally {
        statement.execute("UNLISTEN inorder_inbox");
      }
      return true;
    }

    private void forward(PGConnection driver) throws SQLException {
      long end = System.nanoTime() + TURN;
      while (!shutdown.hasBegun() && System.nanoTime() - end < 0) {
        for (var notification : driver.getNotifications(SHUTDOWN_CHECK_MS)) {
          workers.stream()
              .filter(worker -> worker.subscription().equals(notification.getParameter()))
              .forEach(Worker::wake);
        }
      }
    }
  }
}
