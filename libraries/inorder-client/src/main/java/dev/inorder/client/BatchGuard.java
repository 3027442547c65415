package dev.inorder.client;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;

/**
 * Makes the database refuse every commit of a batch but the worker's. PostgreSQL runs the query of
 * a held cursor at commit, and that of the guard fails, so the worker closes it first. Closing it
 * fails in turn if the transaction has failed, whose commit a driver reports as a success, or if it
 * has been replaced by another.
 */
final class BatchGuard {
  /** Precedes the query that takes events, so that a trigger refuses a commit after CLOSE ALL. */
  static final String ENABLE = "SET LOCAL inorder.guard = 'on'";

  /**
   * Columns for the query that takes events, which run only if it finds one. The second has no
   * effect on this transaction, but from version 14 the server tells the driver when it reverts.
   */
  static final String MARK =
      """
      pg_catalog.set_config('inorder.batch', 'on', true),
      pg_catalog.set_config('default_transaction_read_only', 'on', true)\
      """;

  /** Follows that query in the same round trip. An empty batch gets no cursor to close. */
  static final String DECLARE =
      """
      DO $$ BEGIN
        IF pg_catalog.current_setting('inorder.batch', true) OPERATOR(pg_catalog.=) 'on' THEN
          EXECUTE $cursor$%s$cursor$;
        END IF;
      END $$\
      """
          .formatted(
              refusingCommit(
                  "inorder_guard",
                  "Only Inorder may commit a batch. Return from the handler instead, and leave autocommit off"));

  private static final String PROBE = "MOVE 0 inorder_guard";
  private static final String CLOSE = "CLOSE inorder_guard; SET LOCAL inorder.guard = 'off'";

  private final Connection connection;
  private final Connection driver;
  private final boolean isReported;
  private @Nullable SQLException refusal;

  /** Needs the connection that has just taken events. */
  BatchGuard(Connection connection) throws SQLException {
    this.connection = connection;
    this.driver = driverOf(connection);
    this.isReported = isMarked();
  }

  /** Returns a statement that makes a commit fail with this message until its cursor is closed. */
  static String refusingCommit(String cursor, String message) {
    return "DECLARE \"%s\" CURSOR WITH HOLD FOR SELECT CAST(pg_catalog.concat('%s') AS integer)"
        .formatted(cursor, message);
  }

  /**
   * The connection without the direct ways to end its transaction. The database cannot refuse a
   * rollback, nor the commit of the transaction that follows one.
   */
  Connection forHandler() {
    return (Connection)
        Proxy.newProxyInstance(
            BatchGuard.class.getClassLoader(), new Class<?>[] {Connection.class}, this::invoke);
  }

  @SuppressWarnings("ReferenceEquality")
  private @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    var name = method.getName();
    var first = arguments == null ? null : arguments[0];
    if (name.equals("commit")
        || name.equals("abort")
        || (name.equals("rollback") && first == null)
        || (name.equals("setAutoCommit") && Boolean.TRUE.equals(first))) {
      var error =
          new SQLException(
              "A handler must not call %s: return to commit, or throw to roll back".formatted(name),
              "2D000");
      refusal = refusal == null ? error : refusal;
      throw error;
    }
    try {
      return switch (name) {
        case "close" -> null;
        case "equals" -> proxy == first;
        default -> method.invoke(connection, arguments);
      };
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /**
   * Throws if the handler has carried on after a refused call, as jOOQ's loader does without its
   * remaining rows, or after the end of the transaction, because nothing guards the next one. It
   * asks the database only if the driver has seen a sign of that, or would not see one.
   */
  void requireOpen() throws SQLException {
    if (refusal != null) {
      throw refusal;
    }
    // A pool may remember the mode that was last set through it.
    if (driver.getAutoCommit()) {
      // Otherwise the rollback would throw, and the pool might keep the connection in this mode.
      driver.setAutoCommit(false);
      run(PROBE);
    } else if (!isReported || !isMarked()) {
      run(PROBE);
    }
  }

  /** Allows the commit, or throws. */
  void release() throws SQLException {
    run(CLOSE);
  }

  /**
   * A session that runs a statement does not notice its closed socket, and would keep its locks.
   */
  static void cancelStatement(Connection connection) {
    try {
      if (driverOf(connection) instanceof PGConnection postgres) {
        postgres.cancelQuery();
      }
    } catch (SQLException | LinkageError lostOrOtherDriver) {
      // Closing the connection is all that is left.
    }
  }

  private static Connection driverOf(Connection connection) throws SQLException {
    try {
      return connection.isWrapperFor(PGConnection.class)
              && connection.unwrap(PGConnection.class) instanceof Connection unwrapped
          ? unwrapped
          : connection;
    } catch (LinkageError otherDriver) {
      return connection;
    }
  }

  private boolean isMarked() {
    try {
      return driver instanceof PGConnection postgres
          && "on".equals(postgres.getParameterStatus("default_transaction_read_only"));
    } catch (LinkageError otherDriver) {
      return false;
    }
  }

  private void run(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      if (SqlErrors.followsEarlierError(e)) {
        throw new SQLException(
            "A handler caught an SQL error, so the transaction cannot commit. Rethrow it, or roll back to a savepoint",
            e.getSQLState(),
            e);
      }
      throw SqlErrors.isMissingCursor(e)
          ? new SQLException(
              "A handler ended the worker's transaction, or ran CLOSE ALL. Return to commit, or throw to roll back",
              "2D000",
              e)
          : e;
    }
  }
}
