package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;

/**
 * Opens connections and makes sure that each is set as it must be: every setting is a statement of
 * its own, since SQLite answers only the first of several, and is read back, since it keeps silent
 * about one that it did not take.
 */
record Connections(Path file) {
  /** Before 3.51.3 a reset of the write-ahead log could corrupt the database. */
  private static final List<Integer> OLDEST = List.of(3, 51, 3);

  /** Milliseconds to wait for a lock of another process. */
  private static final String PATIENCE = "2000";

  /** Milliseconds to wait for readers while writers wait, too. */
  private static final String SHORT_PATIENCE = "8";

  private static final List<Setting> COMMON =
      List.of(
          new Setting("busy_timeout", PATIENCE, PATIENCE),
          new Setting("foreign_keys", "ON", "1"),
          new Setting("trusted_schema", "OFF", "0"),
          new Setting("cell_size_check", "ON", "1"),
          new Setting("mmap_size", "0", "0"),
          // On macOS, a plain fsync leaves the data in the drive's cache.
          new Setting("fullfsync", "ON", "1"),
          new Setting("checkpoint_fullfsync", "ON", "1"),
          new Setting("synchronous", "FULL", "2"));
  private static final List<Setting> WRITER =
      List.of(
          new Setting("journal_mode", "WAL", "wal"),
          // SQLite's own checkpoints say nothing when a sync fails; ours do.
          new Setting("wal_autocheckpoint", "0", "0"));

  /** Without it a file could never become smaller. */
  private static final List<Setting> NEW = List.of(new Setting("auto_vacuum", "INCREMENTAL", "2"));

  private static final List<Setting> READER = List.of(new Setting("query_only", "ON", "1"));

  private record Setting(String pragma, String value, String readsBack) {}

  /** A connection that makes the file if there is none. */
  Connection creating() {
    return open(SQLiteOpenMode.READWRITE, SQLiteOpenMode.CREATE);
  }

  /** A connection that fails if there is no file. */
  Connection writing() {
    return open(SQLiteOpenMode.READWRITE);
  }

  /** One more beside the writer's, which does checkpoints and nothing else. */
  Connection checkpointing() {
    return prepared(writing(), this::prepareWriter);
  }

  /** A connection that only reads. */
  Connection reading() {
    return prepared(
        open(SQLiteOpenMode.READONLY),
        connection -> {
          set(connection, COMMON);
          set(connection, READER);
        });
  }

  /** A connection that only reads the database, and may write a copy of it elsewhere. */
  Connection copying() {
    // Where a connection may only query, SQLite writes no copy either.
    return prepared(open(SQLiteOpenMode.READONLY), connection -> set(connection, COMMON));
  }

  /** The connection, or none that stays open where it cannot be prepared. */
  private static Connection prepared(Connection connection, Consumer<Connection> preparation) {
    try {
      preparation.accept(connection);
      return connection;
    } catch (SqlFailure | DatabaseUnusable e) {
      close(connection);
      throw e;
    }
  }

  /** Says what SQLite takes only before anything is written into a file. */
  void prepareNew(Connection connection) {
    set(connection, NEW);
  }

  /** Sets a writing connection up, once it is known to be of one of our databases. */
  void prepareWriter(Connection connection) {
    requireVersion(connection);
    set(connection, WRITER);
    set(connection, COMMON);
  }

  /**
   * Syncs the log and moves it into the database.
   *
   * @return why it could not be moved, where that loses nothing: what was committed stays in the
   *     log
   * @throws SqlFailure if it could not be synced, or a file is damaged
   */
  static Optional<SqlFailure> checkpoint(Connection connection) {
    try {
      ask(connection, "PRAGMA wal_checkpoint(PASSIVE)");
      return Optional.empty();
    } catch (SqlFailure e) {
      if (ResultCode.of(e).isFailedSync() || ResultCode.of(e).isDamage()) {
        throw e;
      }
      return Optional.of(e);
    }
  }

  /** How many pages the log has. */
  static int pagesOfLog(Connection connection) {
    var sql = "PRAGMA wal_checkpoint(NOOP)";
    try (var statement = connection.createStatement();
        var result = statement.executeQuery(sql)) {
      return result.getInt(2);
    } catch (SQLException e) {
      throw new SqlFailure(sql, e);
    }
  }

  /** Does something that fails at once where another process has a lock. */
  static void withoutWaiting(Connection connection, Runnable work) {
    run(connection, "PRAGMA busy_timeout = 0");
    try {
      work.run();
    } finally {
      run(connection, "PRAGMA busy_timeout = " + PATIENCE);
    }
  }

  /** Whether a checkpoint of that mode succeeded, with a wait of a few milliseconds for readers. */
  static boolean checkpointSoon(Connection connection, String mode) {
    run(connection, "PRAGMA busy_timeout = " + SHORT_PATIENCE);
    try {
      return ask(connection, "PRAGMA wal_checkpoint(" + mode + ")").equals("0");
    } finally {
      run(connection, "PRAGMA busy_timeout = " + PATIENCE);
    }
  }

  /** Runs a text of one or more statements; the driver hands it to SQLite whole. */
  static void run(Connection connection, String sql) {
    new Statements(connection, Dialect.SQLITE).runScript(sql);
  }

  /** The first column of a query's first row. */
  static String ask(Connection connection, String sql) {
    try (var statement = connection.createStatement();
        var result = statement.executeQuery(sql)) {
      return result.next() ? result.getString(1) : "";
    } catch (SQLException e) {
      throw new SqlFailure(sql, e);
    }
  }

  static void close(Connection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new SqlFailure("close", e);
    }
  }

  private Connection open(SQLiteOpenMode... modes) {
    var config = new SQLiteConfig();
    Arrays.stream(SQLiteOpenMode.values()).forEach(config::resetOpenMode);
    Arrays.stream(modes).forEach(config::setOpenMode);
    // The driver already serialises the calls on a connection.
    config.setOpenMode(SQLiteOpenMode.NOMUTEX);
    // Otherwise the driver asks SQLite for the new row's id after each insert, by a new statement.
    config.setGetGeneratedKeys(false);
    try {
      var connection = config.createConnection("jdbc:sqlite:" + file);
      // Otherwise the driver tries a transaction of its own after each statement. Unlike the method
      // of JDBC this begins none: that is done in SQL, here as everywhere.
      connection.unwrap(SQLiteConnection.class).getConnectionConfig().setAutoCommit(false);
      return connection;
    } catch (SQLException e) {
      throw new DatabaseUnusable(file + " cannot be opened: " + e.getMessage(), e);
    }
  }

  private void set(Connection connection, List<Setting> settings) {
    for (var setting : settings) {
      run(connection, "PRAGMA " + setting.pragma + " = " + setting.value);
      var found = ask(connection, "PRAGMA " + setting.pragma);
      if (!found.toLowerCase(Locale.ROOT).equals(setting.readsBack)) {
        throw new DatabaseUnusable(
            "%s cannot be used: the SQLite pragma %s is %s, but must be %s"
                .formatted(file, setting.pragma, found, setting.readsBack));
      }
    }
  }

  private void requireVersion(Connection connection) {
    var version = ask(connection, "SELECT sqlite_version()");
    var parts = Arrays.stream(version.split("\\.")).map(Integer::valueOf).toList();
    if (Arrays.compare(parts.toArray(Integer[]::new), OLDEST.toArray(Integer[]::new)) < 0) {
      throw new DatabaseUnusable(file + " needs SQLite 3.51.3 or newer; this is " + version);
    }
  }
}
