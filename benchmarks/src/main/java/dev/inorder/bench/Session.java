package dev.inorder.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/** The benchmark's own PostgreSQL connection. Its statements are not in pg_stat_statements. */
final class Session implements AutoCloseable {
  private final Connection connection;

  Session(String url) {
    try {
      connection = DriverManager.getConnection(url);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot connect to " + url, e);
    }
    execute("SET pg_stat_statements.track = none");
  }

  void execute(String sql) {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException("failed to run " + sql, e);
    }
  }

  /** The result of a query for one number; 0 if it is null. */
  long number(String sql) {
    return numbers("SELECT 'value', (%s)".formatted(sql)).getOrDefault("value", 0L);
  }

  /** The rows of a query for a name and a number, in their order. */
  Map<String, Long> numbers(String sql) {
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      Map<String, Long> numbers = new LinkedHashMap<>();
      while (rows.next()) {
        numbers.put(rows.getString(1), rows.getLong(2));
      }
      return numbers;
    } catch (SQLException e) {
      throw new IllegalStateException("failed to run " + sql, e);
    }
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException("failed to close the connection", e);
    }
  }
}
