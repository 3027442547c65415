package dev.inorder.client;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;

/**
 * Makes the commit throw after a failed append. The driver reports the commit of a failed
 * transaction as a success, so the append runs in a savepoint, and the transaction is restored and
 * given a held cursor, whose query PostgreSQL runs at commit. A rollback to an earlier savepoint
 * removes the cursor.
 */
final class AppendGuard {
  private static final String SAVEPOINT = "SAVEPOINT inorder_append";
  private static final String RELEASE = "RELEASE " + SAVEPOINT;

  private AppendGuard() {}

  /** The driver sends all three statements in one round trip. */
  static String inSavepoint(String query) {
    return SAVEPOINT + "; " + query + "; " + RELEASE;
  }

  /** Runs a query from {@link #inSavepoint}, and leaves the transaction usable if it fails. */
  static ResultSet query(Connection connection, PreparedStatement statement) throws SQLException {
    try {
      statement.execute();
    } catch (SQLException e) {
      // Separate statements, because autosave=conservative would put a savepoint before several.
      if (!SqlErrors.followsEarlierError(e) && tryToRun(connection, "ROLLBACK TO " + SAVEPOINT)) {
        tryToRun(connection, RELEASE);
      }
      throw e;
    }
    statement.getMoreResults();
    return statement.getResultSet();
  }

  static void forbidCommit(Connection connection) {
    tryToRun(
        connection,
        BatchGuard.refusingCommit(
            "inorder_refused_" + UUID.randomUUID(),
            "An append or erase failed, so this transaction cannot commit. To carry on, set a savepoint before the call and roll back to it"));
  }

  /**
   * Fails if the connection is lost, the transaction had failed before, or {@code autosave=always}
   * has already rolled back past the savepoint. The append's own error has the cause.
   */
  private static boolean tryToRun(Connection connection, String sql) {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
      return true;
    } catch (SQLException e) {
      return false;
    }
  }
}
