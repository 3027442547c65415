package dev.inorder.bench.harness;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.sqlite.SQLiteConfig;

/** The benchmark's own connection to a database of either engine. */
public final class Session implements AutoCloseable {
  private final Connection connection;
  private final Map<String, PreparedStatement> prepared = new HashMap<>();

  public Session(String url) {
    this(url, new Properties());
  }

  private Session(String url, Properties properties) {
    try {
      connection = DriverManager.getConnection(url, properties);
    } catch (SQLException e) {
      throw new IllegalStateException("cannot connect to " + url, e);
    }
  }

  /** Reads the SQLite file of a running service. */
  static Session readOnly(Path file) {
    var config = new SQLiteConfig();
    config.setReadOnly(true);
    return new Session("jdbc:sqlite:" + file, config.toProperties());
  }

  public void execute(String sql) {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new IllegalStateException("failed to run " + sql, e);
    }
  }

  /** Runs a statement for each row of parameters, all in one transaction. */
  public void executeForEach(String sql, List<List<Object>> rows) {
    try (var statement = connection.prepareStatement(sql)) {
      connection.setAutoCommit(false);
      for (var row : rows) {
        for (int i = 0; i < row.size(); i++) {
          statement.setObject(i + 1, row.get(i));
        }
        statement.addBatch();
      }
      statement.executeBatch();
      connection.commit();
      connection.setAutoCommit(true);
    } catch (SQLException e) {
      throw new IllegalStateException("failed to run " + sql, e);
    }
  }

  /** The result of a query for one number; 0 if it is null. */
  public long number(String sql) {
    return numbers("SELECT 'value', (%s)".formatted(sql)).getOrDefault("value", 0L);
  }

  /** The rows of a query for a name and a number, in their order. */
  public Map<String, Long> numbers(String sql) {
    try (var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      return read(rows);
    } catch (SQLException e) {
      throw new IllegalStateException("failed to run " + sql, e);
    }
  }

  /** The same for a query that is repeated, and therefore prepared only once. */
  public Map<String, Long> numbers(String sql, Object... parameters) {
    try {
      var statement = prepared.get(sql);
      if (statement == null) {
        statement = connection.prepareStatement(sql);
        prepared.put(sql, statement);
      }
      for (int i = 0; i < parameters.length; i++) {
        statement.setObject(i + 1, parameters[i]);
      }
      try (var rows = statement.executeQuery()) {
        return read(rows);
      }
    } catch (SQLException e) {
      throw new IllegalStateException("failed to run " + sql, e);
    }
  }

  private static Map<String, Long> read(ResultSet rows) throws SQLException {
    Map<String, Long> numbers = new LinkedHashMap<>();
    while (rows.next()) {
      numbers.put(rows.getString(1), rows.getLong(2));
    }
    return numbers;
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
