package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.Row;
import dev.inorder.storage.Rows;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import dev.inorder.storage.sqlite.files.FileOwner;
import dev.inorder.storage.sqlite.files.LeftLog;
import dev.inorder.storage.sqlite.files.Links;
import dev.inorder.storage.sqlite.files.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** One consistent state of a database file. It takes no lock file. */
public final class FrozenFile implements FrozenDatabase {
  private static final String HAS_COLUMN =
      "SELECT count(*) FROM pragma_table_info(?) WHERE name = ?";

  private final Path file;
  private final int applicationId;
  private final Connection connection;

  private FrozenFile(Path file, int applicationId, Connection connection) {
    this.file = file;
    this.applicationId = applicationId;
    this.connection = connection;
  }

  /**
   * Opens a database as it is now. A process that has one open already asks that for {@link
   * #later}.
   *
   * @param applicationId the number that the header of the file must have
   * @throws DatabaseUnusable if there is none, it cannot be read, or it is another kind of database
   */
  public static FrozenFile open(Path path, int applicationId) {
    NativeLibrary.locate();
    var file = Links.follow(path.toAbsolutePath());
    if (!Files.isRegularFile(file)) {
      throw new DatabaseUnusable(file + " does not exist");
    }
    FileUse.requireOwnLog(file);
    if (!FileUse.isServedHere(file)) {
      LeftLog.requireWhole(file);
      DatabaseUnusable.ifFails(file + " cannot be read", () -> requireUsableLog(file));
    }
    return freeze(file, applicationId);
  }

  /**
   * SQLite creates the log's files for a reader too, and leaves them. They get the database's owner
   * only if the reader is that user or root. A test file shows whether the service could open them.
   */
  private static Path requireUsableLog(Path file) throws IOException {
    var folder = file.resolveSibling(".");
    if (!Files.exists(Path.of(file + "-shm"))
        && Files.isWritable(folder)
        && FileUse.isInWalMode(file)) {
      var owner = FileOwner.of(file);
      var test = Files.createTempFile(folder, "inorder", ".tmp");
      try {
        var created = FileOwner.of(test);
        if (!created.isRoot()
            && !owner.canOpen(new FileOwner(created.user(), created.group(), owner.mode()))) {
          throw owner.mustOwn(Path.of(file + "-wal"));
        }
      } finally {
        Files.delete(test);
      }
    }
    return file;
  }

  @Override
  public FrozenFile later() {
    // To look at the log once more would drop the locks that keep this state from being
    // overwritten.
    return freeze(file, applicationId);
  }

  /**
   * Writes a copy of the database as it is by now, in one file that needs no log. What serves the
   * database goes on meanwhile.
   *
   * @param copy a file that is empty or not there
   * @throws DatabaseUnusable if the copy could not be written; what there is of it stays
   */
  public void copyTo(Path copy) {
    var copying = new Connections(file).copying();
    try {
      new Statements(copying, Dialect.SQLITE)
          .change("VACUUM INTO ?", copy.toAbsolutePath().toString());
      mark(copy.toAbsolutePath());
    } catch (SqlFailure e) {
      throw new DatabaseUnusable(
          "%s cannot be copied to %s: %s".formatted(file, copy, e.getMessage()), e);
    } finally {
      Connections.close(copying);
    }
  }

  /** Whoever serves the copy later has to know that it is one. */
  private static void mark(Path copy) {
    var connection = new Connections(copy).writing();
    try {
      Identity.migrate(connection);
      var tx = new Statements(connection, Dialect.SQLITE);
      Identity.find(tx).copied().keep(tx);
    } finally {
      Connections.close(connection);
    }
  }

  private static FrozenFile freeze(Path file, int applicationId) {
    try {
      var connection = new Connections(file).reading();
      var database = new FrozenFile(file, applicationId, connection);
      database.freeze();
      return database;
    } catch (SqlFailure e) {
      throw DatabaseUnusable.unreadable(file.toString(), e);
    }
  }

  private void freeze() {
    try {
      Connections.run(connection, "BEGIN");
      // A transaction sees the state of its first read.
      var found = Connections.ask(connection, "PRAGMA application_id");
      Connections.ask(connection, "SELECT count(*) FROM sqlite_schema");
      if (!found.equals(Integer.toString(applicationId))) {
        throw new DatabaseUnusable(
            "%s is another kind of database: its application_id is %s, expected %d"
                .formatted(file, found, applicationId));
      }
    } catch (SqlFailure | DatabaseUnusable e) {
      close();
      throw e;
    }
  }

  @Override
  public <T> Rows<T> rows(String sql, Row.Reader<T> reader, String... arguments) {
    try {
      return new Rows<>(name(), connection.prepareStatement(sql), reader, arguments);
    } catch (SQLException e) {
      throw DatabaseUnusable.unreadable(file.toString(), e);
    }
  }

  public Path file() {
    return file;
  }

  @Override
  public String name() {
    return file.toString();
  }

  @Override
  public boolean hasColumn(String table, String column) {
    return find(HAS_COLUMN, row -> row.flag(1), table, column).orElseThrow();
  }

  /** What tells this database from every other, its copies excepted. */
  public String identity() {
    try {
      return Identity.id(connection);
    } catch (SqlFailure e) {
      throw DatabaseUnusable.unreadable(file.toString(), e);
    }
  }

  @Override
  public String soundness() {
    try {
      return Connections.ask(connection, "PRAGMA quick_check(1)").replace('\n', ' ');
    } catch (SqlFailure e) {
      return String.valueOf(e.getMessage());
    }
  }

  @Override
  public void close() {
    Connections.close(connection);
  }
}
