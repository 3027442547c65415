package dev.inorder.scratch;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps transactions open that have written a row of one flow into a table, so that others commit
 * before them whatever they began later.
 */
public final class HeldCommit implements AutoCloseable {
  private static final AtomicInteger LOCKS = new AtomicInteger();

  private final Connection connection;
  private final int lock = LOCKS.incrementAndGet();

  /**
   * Holds them from now on.
   *
   * @param place where the table is
   */
  public HeldCommit(String place, String table, String flow) throws SQLException {
    this.connection = DriverManager.getConnection(place);
    run("SELECT pg_advisory_lock(%d)".formatted(lock));
    run(
        """
        CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql
        AS 'BEGIN PERFORM pg_advisory_xact_lock(%d); RETURN NULL; END';
        CREATE TRIGGER held AFTER INSERT ON %s
        FOR EACH ROW WHEN (NEW.flow_id = '%s') EXECUTE FUNCTION hold()\
        """
            .formatted(lock, table, flow));
  }

  /** Whether one is held, with its row written. */
  public boolean isHolding() throws SQLException {
    try (var statement = connection.createStatement();
        var result =
            statement.executeQuery(
                """
                SELECT count(*) > 0 FROM pg_locks
                WHERE locktype = 'advisory' AND objid = %d AND NOT granted\
                """
                    .formatted(lock))) {
      return result.next() && result.getBoolean(1);
    }
  }

  /** Lets them commit. */
  @Override
  public void close() throws SQLException {
    connection.close();
  }

  private void run(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
