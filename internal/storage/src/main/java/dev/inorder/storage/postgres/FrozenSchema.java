package dev.inorder.storage.postgres;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.Row;
import dev.inorder.storage.Rows;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** One consistent state of the tables that a service has on a server. */
public final class FrozenSchema implements FrozenDatabase {
  private static final String FREEZE = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY";
  private static final String LIFT_LIMITS =
      """
      SELECT set_config(name, '0', true) FROM pg_settings
      WHERE name IN ('statement_timeout', 'transaction_timeout', 'idle_in_transaction_session_timeout')\
      """;
  private static final String LACKS_CHECKSUMS =
      "SELECT 1 WHERE current_setting('data_checksums') = 'off'";
  private static final String SERVICE = "SELECT service FROM identity";
  private static final String HAS_COLUMN =
      """
      SELECT count(*) > 0 FROM pg_attribute
      WHERE attrelid = to_regclass(quote_ident(current_schema()) || '.' || ?) AND attname = ?\
      """;

  /** The tables that this transaction has read, and whose rows it may not have seen. */
  private static final String REWRITTEN =
      """
      SELECT relname FROM pg_locks JOIN pg_class ON pg_class.oid = relation
      WHERE pid = pg_backend_pid() AND relkind = 'r' AND relnamespace = to_regnamespace(quote_ident(current_schema())) AND %s\
      """
          .formatted(RewriteCheck.IS_REWRITTEN);

  private static final String IN_FAILED_TRANSACTION = "25P02";

  /** Without a fetch size, the driver reads a whole result into memory. */
  private static final int FETCH_ROWS = 1_000;

  private static final int FETCH_BYTES = 8 << 20;

  private final String url;
  private final int service;
  private final Map<String, String> largeColumns;
  private final Connection connection;
  private int fetchSize = FETCH_ROWS;

  private FrozenSchema(
      String url, int service, Map<String, String> largeColumns, Connection connection) {
    this.url = url;
    this.service = service;
    this.largeColumns = largeColumns;
    this.connection = connection;
  }

  /**
   * Opens a database as it is now.
   *
   * @param url as the driver takes it: {@code jdbc:postgresql://...}
   * @param service whose it must be, by the number of its schema
   * @param largeColumns by table, the column whose longest value limits the fetch size
   * @throws DatabaseUnusable if it cannot be read, or is that of another service
   */
  public static FrozenSchema open(String url, int service, Map<String, String> largeColumns) {
    try {
      var database =
          new FrozenSchema(
              url,
              service,
              largeColumns,
              new Connector(new PostgresUrl(url)).connect(Duration.ZERO));
      database.freeze();
      return database;
    } catch (SQLException | SqlFailure e) {
      throw new DatabaseUnusable(PostgresUrl.name(url) + " cannot be read: " + Diagnosis.of(e), e);
    }
  }

  private void freeze() throws SQLException {
    try {
      // Only so does the driver read row by row.
      connection.setAutoCommit(false);
      try (var statement = connection.createStatement()) {
        statement.execute(FREEZE);
      }
      var tx = new Statements(connection, Dialect.POSTGRES);
      tx.list(LIFT_LIMITS, ignored -> true);
      var home = SchemaChoice.resolve(tx, new PostgresUrl(url), service);
      if (!home.isInstalled(tx)) {
        throw new DatabaseUnusable(
            name()
                + " contains no Inorder tables; if they are in another schema, such as a node's outbox or inbox, add currentSchema=NAME to the URL");
      }
      if (find(SERVICE, row -> row.integer(1)).orElse(0L) != service) {
        throw new DatabaseUnusable(name() + " belongs to another service");
      }
      largeColumns.forEach(this::limitFetchSize);
    } catch (SQLException | SqlFailure | DatabaseUnusable e) {
      connection.close();
      throw e;
    }
  }

  private void limitFetchSize(String table, String column) {
    if (hasColumn(table, column)) {
      var longest = "SELECT greatest(max(octet_length(%s)), 1) FROM %s".formatted(column, table);
      long bytes = find(longest, row -> row.integer(1)).orElseThrow();
      fetchSize = Math.clamp(FETCH_BYTES / bytes, 1, fetchSize);
    }
  }

  @Override
  public FrozenSchema later() {
    return open(url, service, largeColumns);
  }

  @Override
  public <T> Rows<T> rows(String sql, Row.Reader<T> reader, String... arguments) {
    try {
      var statement = connection.prepareStatement(sql);
      statement.setFetchSize(fetchSize);
      return new Rows<>(name(), statement, reader, arguments);
    } catch (SQLException e) {
      throw DatabaseUnusable.unreadable(name(), e);
    }
  }

  @Override
  public boolean hasColumn(String table, String column) {
    return find(HAS_COLUMN, row -> row.flag(1), table, column).orElseThrow();
  }

  /** With page checksums, the server refuses to read a damaged page; see {@link #warning}. */
  @Override
  public String soundness() {
    return "ok";
  }

  @Override
  public Optional<String> warning() {
    return find(
        LACKS_CHECKSUMS,
        ignored ->
            name()
                + " has page checksums off, so damaged pages may go unnoticed; stop the server and run pg_checksums --enable");
  }

  @Override
  public String name() {
    return PostgresUrl.name(url);
  }

  /**
   * Ends the transaction.
   *
   * @throws DatabaseUnusable if what was read does not count, because a table was rewritten
   */
  @Override
  public void close() {
    try (connection;
        var statement = connection.createStatement();
        var rewritten = statement.executeQuery(REWRITTEN)) {
      if (rewritten.next()) {
        throw new DatabaseUnusable(
            "the table %s of %s was rewritten while it was being read, as by pg_repack, so rows may have been overlooked; run the command again"
                .formatted(rewritten.getString(1), name()));
      }
    } catch (SQLException e) {
      // The query that ended the transaction has reported why.
      if (!IN_FAILED_TRANSACTION.equals(e.getSQLState())) {
        throw DatabaseUnusable.unreadable(name(), e);
      }
    }
  }
}
