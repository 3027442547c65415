package dev.inorder.consumer;

import dev.inorder.storage.service.Storage;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.sqlite.SQLiteConfig;

/** consumer.db as anybody reads it who has nothing but SQL. */
public final class Tables {
  private final Storage storage;
  private final String url;

  Tables(Path file) {
    this(new Storage.LocalFile(file));
  }

  Tables(Storage storage) {
    this.storage = storage;
    this.url =
        storage instanceof Storage.Server(var server, var pools)
            ? server
            : "jdbc:sqlite:" + storage;
  }

  /** The tables of an additional source. */
  public Tables beside(String source) {
    return new Tables(storage.beside(source));
  }

  public List<String> inbox() {
    return rows("SELECT event_id, state, reason FROM inbox ORDER BY position");
  }

  public List<String> projection() {
    return rows("SELECT flow_id, last_seq, state, held FROM projection ORDER BY flow_id");
  }

  public List<String> effects() {
    return rows("SELECT event_id, flow_id, seq, kind, held FROM effect ORDER BY position");
  }

  /** Every row of every table, but for the one that counts how often the file was opened. */
  public Map<String, List<String>> everything() {
    Map<String, List<String>> everything = new TreeMap<>();
    try (var connection = connectToRead()) {
      for (var table :
          rows(
              connection,
              "SELECT name FROM sqlite_schema WHERE type = 'table' AND name <> 'identity'")) {
        everything.put(table, rows(connection, "SELECT * FROM \"" + table + "\" ORDER BY 1"));
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    return everything;
  }

  /** How many rows each table of the protocol has: inbox, projection, effect. */
  public List<Integer> counts() {
    return List.of(inbox().size(), projection().size(), effects().size());
  }

  /** The rows of a query, the columns of each with a bar between them. */
  public List<String> rows(String sql) {
    try (var connection = connectToRead()) {
      return rows(connection, sql);
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  public static List<String> rows(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement();
        var result = statement.executeQuery(sql)) {
      List<String> rows = new ArrayList<>();
      while (result.next()) {
        rows.add(row(result));
      }
      return rows;
    }
  }

  /** Changes the database behind the service's back. */
  public void change(String sql) {
    try (var connection = connect();
        var statement = connection.createStatement()) {
      statement.executeUpdate(sql);
    } catch (SQLException e) {
      throw new IllegalStateException(sql, e);
    }
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(url);
  }

  private static String row(ResultSet result) throws SQLException {
    List<String> columns = new ArrayList<>();
    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
      columns.add(result.getString(i));
    }
    return String.join("|", columns);
  }

  private Connection connectToRead() throws SQLException {
    var config = new SQLiteConfig();
    config.setReadOnly(true);
    return url.startsWith("jdbc:sqlite:") ? config.createConnection(url) : connect();
  }
}
