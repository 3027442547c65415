package dev.inorder.kit.postgres;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.FrozenDatabase;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Rows;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** One consistent state of the tables that a service has on a server. */
public final class FrozenSchema implements FrozenDatabase {
  private static final String FREEZE = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ READ ONLY";
  private static final String SERVICE = "SELECT service FROM identity";
  private static final String HAS_COLUMN =
      """
      SELECT count(*) > 0 FROM pg_attribute WHERE attrelid = to_regclass(?) AND attname = ?\
      """;

  /** The driver would read a whole result into memory, and a row can have 1 MiB. */
  private static final int ROWS_AT_ONCE = 32;

  private final String url;
  private final int service;
  private final Connection connection;

  private FrozenSchema(String url, int service, Connection connection) {
    this.url = url;
    this.service = service;
    this.connection = connection;
  }

  /**
   * Opens a database as it is now.
   *
   * @param url as the driver takes it: {@code jdbc:postgresql://...}
   * @param service whose it must be, by the number of its schema
   * @throws DatabaseUnusable if it cannot be read, or is that of another service
   */
  public static FrozenSchema open(String url, int service) {
    try {
      var database = new FrozenSchema(url, service, DriverManager.getConnection(url));
      database.freeze();
      return database;
    } catch (SQLException e) {
      throw DatabaseUnusable.unreadable(PostgresDatabase.name(url), e);
    }
  }

  private void freeze() throws SQLException {
    try {
      // Only so does the driver read row by row.
      connection.setAutoCommit(false);
      try (var statement = connection.createStatement()) {
        statement.execute(FREEZE);
      }
      requireService();
    } catch (SQLException | DatabaseUnusable e) {
      close();
      throw e;
    }
  }

  private void requireService() {
    if (!hasColumn("identity", "service")) {
      throw new DatabaseUnusable(name() + " has no tables of a service");
    }
    try (var rows = rows(SERVICE, row -> row.integer(1))) {
      if (rows.present().orElseThrow() != service) {
        throw new DatabaseUnusable(name() + " is the database of another service");
      }
    }
  }

  @Override
  public FrozenSchema later() {
    return open(url, service);
  }

  @Override
  public <T> Rows<T> rows(String sql, Row.Reader<T> reader, String... arguments) {
    try {
      var statement = connection.prepareStatement(sql);
      statement.setFetchSize(ROWS_AT_ONCE);
      for (int i = 0; i < arguments.length; i++) {
        statement.setString(i + 1, arguments[i]);
      }
      return new Rows<>(name(), statement, reader);
    } catch (SQLException e) {
      throw DatabaseUnusable.unreadable(name(), e);
    }
  }

  @Override
  public boolean hasColumn(String table, String column) {
    try (var rows = rows(HAS_COLUMN, row -> row.flag(1), table, column)) {
      return rows.present().orElseThrow();
    }
  }

  /** The server sees to that itself, by the checksums of its pages. */
  @Override
  public String soundness() {
    return "ok";
  }

  @Override
  public String name() {
    return PostgresDatabase.name(url);
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw DatabaseUnusable.unreadable(name(), e);
    }
  }
}
