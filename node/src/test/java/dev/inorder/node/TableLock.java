package dev.inorder.node;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** A lock on a table that a node polls. */
record TableLock(Connection session) implements AutoCloseable {
  private static final String WAITERS =
      """
      SELECT FROM pg_locks WHERE relation = 'outbox.dispatch_state'::regclass AND NOT granted
      AND database = (SELECT oid FROM pg_database WHERE datname = current_database())\
      """;

  /** Returns once the node waits for it. */
  static TableLock block(String url) throws SQLException {
    var session = DriverManager.getConnection(url);
    try (var statement = session.createStatement()) {
      statement.execute("BEGIN; LOCK TABLE outbox.dispatch_state");
      await().until(() -> statement.executeQuery(WAITERS).next());
    }
    return new TableLock(session);
  }

  @Override
  public void close() throws SQLException {
    session.close();
  }
}
