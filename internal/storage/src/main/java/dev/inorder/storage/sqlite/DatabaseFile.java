package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Schema;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import dev.inorder.storage.sqlite.files.LeftLog;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes a database, or finds out whether the one that is there is ours, whole and the one that was
 * served before. Once SQLite has the file open, nothing else opens it.
 */
record DatabaseFile(Path file, Schema schema, DatabaseLock lock, Consumer<DatabaseEvent> events) {
  private static final Set<String> REMOTE =
      Set.of(
          "nfs", "nfs4", "cifs", "smb3", "smbfs", "9p", "virtiofs", "fuse.sshfs", "fuse.grpcfuse");

  /** Where the number is in the header of a SQLite file. */
  private static final int APPLICATION_ID = 68;

  private static final int ROOM_FOR_MEMORY = 128 * 1024;

  /** A writing connection and how it came about. */
  record Ready(Connection connection, DatabaseEvent how) {}

  private Connections connections() {
    return new Connections(file);
  }

  Ready open(InstantSource clock) {
    requireUsableDisk();
    if (Files.exists(file)) {
      return openExisting(clock);
    }
    if (!Restore.interrupted(file).isEmpty()) {
      throw new DatabaseUnusable(
          file + " is missing, because a restore was interrupted; repeat it");
    }
    lock.identity()
        .ifPresent(served -> {
          if (Files.exists(Path.of(file + ".moved"))) {
            throw new DatabaseUnusable(
                "%s was migrated to PostgreSQL; give the service that database's URL, or remove %<s.lock to start with an empty database"
                    .formatted(file));
          }
          throw new DatabaseUnusable(
              "%s is missing, but a database was in use at this path (%s): restore it, or remove %s.lock to start with an empty database"
                  .formatted(file, served, file));
        });
    return create(connections().creating(), clock);
  }

  private Ready openExisting(InstantSource clock) {
    FileUse.requireOwnLog(file);
    if (lock.identity().isPresent()) {
      // SQLite would delete the log that lies beside an empty file, and play it into any other one.
      requireApplicationId(applicationIdInHeader());
    }
    LeftLog.requireWhole(file);
    var connection = connections().writing();
    boolean isEmpty = Connections.ask(connection, "SELECT count(*) FROM sqlite_schema").equals("0");
    if (isEmpty && lock.identity().isEmpty() && applicationId(connection) == 0) {
      return create(connection, clock);
    }
    requireApplicationId(applicationId(connection));
    var id = Identity.id(connection);
    if (!lock.identity().orElse(id).equals(id)) {
      throw new DatabaseUnusable(
          "%s is not the database last used at this path (found %s, expected %s): restore that one, or remove %s.lock to use this one"
              .formatted(file, id, lock.identity().orElseThrow(), file));
    }
    connections().prepareWriter(connection);
    Soundness.require(file, connection);
    var statements = new Statements(connection, Dialect.SQLITE);
    migrate(connection, statements);
    // A process that was killed may have written commits that it did not come to sync.
    Connections.checkpoint(connection);
    return new Ready(connection, opened(statements));
  }

  /** Counts the opening, in the database first: a crash in between must not make it look older. */
  private DatabaseEvent opened(Statements tx) {
    var found = Identity.find(tx);
    boolean isRestored = found.isOlderThan(lock.openings());
    var opened = found.opened(lock.openings());
    lock.remember(inTransaction(tx, () -> opened.keep(tx)));
    return isRestored
        ? new DatabaseEvent.Restored(file.toString(), opened.id())
        : new DatabaseEvent.Opened(file.toString(), opened.id());
  }

  private Ready create(Connection connection, InstantSource clock) {
    keepPrivate();
    connections().prepareNew(connection);
    connections().prepareWriter(connection);
    var statements = new Statements(connection, Dialect.SQLITE);
    var identity =
        inTransaction(
            statements,
            () -> {
              Connections.run(connection, "PRAGMA application_id = " + schema.applicationId());
              var made = Identity.make(connection, clock);
              runScripts(statements, 0);
              return made;
            });
    // From now on the file itself says whose it is, without its log.
    Connections.checkpoint(connection)
        .ifPresent(e -> {
          throw e;
        });
    lock.remember(identity);
    return new Ready(connection, new DatabaseEvent.Created(file.toString(), identity.id()));
  }

  private void migrate(Connection connection, Statements statements) {
    int found = Compatibility.read(statements).requireRunnable(file.toString(), schema).applied();
    if (found < schema.version()) {
      events.accept(new DatabaseEvent.Migrating(file.toString(), found, schema.version()));
      inTransaction(
          statements,
          () -> {
            Identity.migrate(connection);
            runScripts(statements, found);
            return Identity.find(statements);
          });
    }
    Compatibility.read(statements).report(file.toString(), events);
  }

  private void runScripts(Statements tx, int found) {
    for (int version = found + 1; version <= schema.version(); version++) {
      tx.runScript(schema.script(version));
      var declared = schema.declaration(version);
      if (declared.isPresent()) {
        tx.changeOne("UPDATE identity SET schema_version = ?", version);
        declared.get().oldest().record(tx, schema);
      } else {
        tx.runScript("PRAGMA user_version = " + version);
      }
    }
  }

  private static Identity inTransaction(Statements statements, Supplier<Identity> work) {
    statements.run("BEGIN IMMEDIATE");
    Identity identity;
    try {
      identity = work.get();
    } catch (RuntimeException e) {
      statements.rollBack(e);
      throw e;
    }
    statements.run("COMMIT");
    return identity;
  }

  private void requireApplicationId(int found) {
    if (found != schema.applicationId()) {
      throw new DatabaseUnusable(
          "%s is not a database of this service: its application_id is %d, expected %d"
              .formatted(file, found, schema.applicationId()));
    }
  }

  private int applicationIdInHeader() {
    var header = ByteBuffer.allocate(APPLICATION_ID + Integer.BYTES);
    return DatabaseUnusable.ifFails(
        file + " cannot be read",
        () -> {
          try (var channel = FileChannel.open(file)) {
            channel.read(header);
            return header.getInt(APPLICATION_ID);
          }
        });
  }

  private static int applicationId(Connection connection) {
    return Integer.parseInt(Connections.ask(connection, "PRAGMA application_id"));
  }

  /** SQLite gives the files beside the database the permissions of the database. */
  private void keepPrivate() {
    var owner = PosixFilePermissions.fromString("rw-------");
    DatabaseUnusable.ifFails(
        "cannot restrict " + file + " to its owner",
        () -> Files.setPosixFilePermissions(file, owner));
  }

  /**
   * SQLite's shared memory and locks do not hold across machines; and the process dies where a page
   * of that memory finds no room.
   */
  private void requireUsableDisk() {
    var folder = file.toAbsolutePath().getParent();
    var cannotBeUsed = folder + " cannot be used";
    var disk = DatabaseUnusable.ifFails(cannotBeUsed, () -> Files.getFileStore(folder));
    if (REMOTE.contains(disk.type())) {
      throw new DatabaseUnusable(
          "%s is on a %s file system, where SQLite loses data: use a local disk"
              .formatted(file, disk.type()));
    }
    if (DatabaseUnusable.ifFails(cannotBeUsed, disk::getUsableSpace) < ROOM_FOR_MEMORY) {
      throw new DatabaseUnusable(file + " cannot be used: its disk is full");
    }
  }

  /**
   * Looks through a database for damage before it is served, for as long as a start may take. Of a
   * large one it sees the beginning.
   */
  static final class Soundness {
    private static final Duration LONGEST = Duration.ofMillis(500);

    private final Statement statement;
    private boolean isOver;

    private Soundness(Statement statement) {
      this.statement = statement;
    }

    /**
     * @throws DatabaseUnusable if the database is damaged as far as it was seen
     */
    static void require(Path file, Connection connection) {
      require(file, connection, LONGEST);
    }

    static void require(Path file, Connection connection, Duration longest) {
      var executor =
          CompletableFuture.delayedExecutor(
              longest.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread);
      var said = look(connection, executor);
      if (!said.equals("ok")) {
        throw new DatabaseUnusable(file + " is damaged; restore a backup: " + said);
      }
    }

    /** What SQLite says of the database, or "ok" where the look is interrupted before its end. */
    static String look(Connection connection, Executor afterLongest) {
      var sql = "PRAGMA quick_check(1)";
      try (var statement = connection.createStatement()) {
        var look = new Soundness(statement);
        afterLongest.execute(look::interrupt);
        try (var result = statement.executeQuery(sql)) {
          return result.next() ? result.getString(1).replace('\n', ' ') : "nothing";
        } finally {
          look.end();
        }
      } catch (SQLException e) {
        var failure = new SqlFailure(sql, e);
        if (ResultCode.of(failure).isInterrupted()) {
          return "ok";
        }
        throw failure;
      }
    }

    /** Whoever interrupts a connection later would meet the next statement, or none any more. */
    private synchronized void interrupt() {
      try {
        if (!isOver) {
          statement.cancel();
        }
      } catch (SQLException e) {
        throw new SqlFailure("interrupt", e);
      }
    }

    private synchronized void end() {
      isOver = true;
    }
  }
}
