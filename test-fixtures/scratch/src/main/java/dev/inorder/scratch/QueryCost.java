package dev.inorder.scratch;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.sqlite.ProgressHandler;

/**
 * A connection that counts the work of its queries, independent of the machine's speed. The unit is
 * rows and blocks read on PostgreSQL, and four virtual machine instructions on SQLite. On both, a
 * scan costs at least about one unit for each row.
 */
public final class QueryCost implements AutoCloseable {
  private static final String READ_SO_FAR =
      """
      SELECT sum(pg_stat_get_xact_tuples_returned(oid) + pg_stat_get_xact_blocks_fetched(oid))
      FROM pg_class WHERE relnamespace = to_regnamespace(current_schema())\
      """;

  private final Engine engine;
  private final Connection connection;
  private long steps;

  /** Connects to a file or a PostgreSQL URL, in one transaction that is never committed. */
  public QueryCost(Engine engine, String place) throws SQLException {
    this.engine = engine;
    connection =
        DriverManager.getConnection(engine == Engine.SQLITE ? "jdbc:sqlite:" + place : place);
    run("BEGIN");
    switch (engine) {
      case POSTGRES -> run("SET enable_seqscan = off; SET jit = off");
      case SQLITE ->
          ProgressHandler.setHandler(
              connection,
              4,
              new ProgressHandler() {
                @Override
                protected int progress() {
                  steps++;
                  return 0;
                }
              });
    }
  }

  public Connection connection() {
    return connection;
  }

  /** Gives PostgreSQL the statistics that autovacuum would. The services never analyze SQLite. */
  public void analyze(String tables) throws SQLException {
    if (engine == Engine.POSTGRES) {
      run("ANALYZE " + tables);
    }
  }

  /** The highest cost over enough runs for PostgreSQL to switch to a generic plan. */
  public long of(Runnable queries) throws SQLException {
    long highest = 0;
    for (int run = 0; run < 12; run++) {
      long before = spent();
      queries.run();
      highest = Math.max(highest, spent() - before);
    }
    return highest;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }

  private long spent() throws SQLException {
    if (engine == Engine.SQLITE) {
      return steps;
    }
    try (var statement = connection.createStatement();
        var result = statement.executeQuery(READ_SO_FAR)) {
      result.next();
      return result.getLong(1);
    }
  }

  private void run(String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
