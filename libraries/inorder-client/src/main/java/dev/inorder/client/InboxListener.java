package dev.inorder.client;

import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.postgresql.PGConnection;

/** Wakes workers on the consumer's notifications. No other class needs PostgreSQL's own driver. */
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
