package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.text.GitIgnore;
import dev.inorder.storage.Database;
import dev.inorder.storage.Database.DiskUse;
import dev.inorder.storage.OldestRelease;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.sqlite.files.Links;
import dev.inorder.storage.sqlite.files.NativeLibrary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A SQLite database that this process alone writes. Callers may be virtual threads: every statement
 * runs on a platform thread of the database's own.
 */
public final class SqliteDatabase implements Database {
  private static final int READERS = 2;
  private static final Pattern OTHER = Pattern.compile("([0-9a-f-]{36})(?:\\.lock)?");

  /** For how long readers may keep a scrub from advancing. */
  private static final Duration SCRUB_PATIENCE = Duration.ofSeconds(10);

  /** New rows will soon take what is less. */
  private static final String MUCH_IS_EMPTY =
      """
      SELECT 4 * freelist_count > page_count AND auto_vacuum > 0
      FROM pragma_freelist_count, pragma_page_count, pragma_auto_vacuum
      """;

  /** A few pages, since others wait to write meanwhile. */
  private static final String GIVE_BACK = "PRAGMA incremental_vacuum(100)";

  private final Path path;
  private final Path file;
  private final DatabaseLock lock;
  private final Schema schema;
  private final Consumer<DatabaseEvent> events;
  private final GroupWriter writer;
  private final Readers readers;
  private final Scrubber scrubber;

  private SqliteDatabase(
      Path path, DatabaseFile opened, GroupWriter writer, Readers readers, Scrubber scrubber) {
    this.path = path;
    this.file = opened.file();
    this.scrubber = scrubber;
    this.lock = opened.lock();
    this.schema = opened.schema();
    this.events = opened.events();
    this.writer = writer;
    this.readers = readers;
  }

  /**
   * Opens the database at {@code path}, or makes it where none was ever served.
   *
   * @param events told of everything that happens to the database, on the thread where it does
   * @throws DatabaseUnusable if another process has it, or it is not a sound database of this
   *     schema
   */
  public static SqliteDatabase open(
      Path path, Schema schema, InstantSource clock, Consumer<DatabaseEvent> events) {
    NativeLibrary.locate();
    var file = locate(path);
    var lock = DatabaseLock.of(file);
    try {
      keepOutOfGit(file);
      var opened = new DatabaseFile(file, schema, lock, events);
      var ready = opened.open(clock);
      events.accept(ready.how());
      var connections = new Connections(file);
      var reading = Stream.generate(connections::reading).limit(READERS).toList();
      var name = file.getFileName().toString();
      var files = new OpenFiles(file, ready.connection());
      var checkpoints =
          new Checkpoints(ready.connection(), connections.checkpointing(), name, events);
      var writer = new GroupWriter(ready.connection(), files, checkpoints, name, events);
      var scrubber = new Scrubber(file, ready.connection(), writer, checkpoints);
      FileUse.startServing(file);
      return new SqliteDatabase(path, opened, writer, new Readers(reading, name), scrubber);
    } catch (SqlFailure e) {
      // No connection is closed: SQLite would bring the log into the damaged file, and delete it.
      lock.close();
      throw new DatabaseUnusable(file + " cannot be used: " + e.getMessage(), e);
    } catch (RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  @Override
  public <T> T write(Function<Transaction, T> work) {
    return writer.write(work);
  }

  @Override
  public <T> T read(Function<Snapshot, T> work) {
    return readers.read(work);
  }

  @Override
  public void requireRelease(Transaction tx, OldestRelease needed) {
    if (!needed.isRecorded(tx, schema)) {
      needed.record(tx, schema);
      events.accept(new DatabaseEvent.OldestReleaseRaised(file.toString(), needed.toString()));
    }
  }

  @Override
  public void shrink() {
    if (read(view -> view.one(MUCH_IS_EMPTY, row -> row.flag(1)))) {
      writer.write(statements -> {
        statements.runScript(GIVE_BACK);
        return true;
      });
    }
  }

  @Override
  public void scrub() {
    scrub(SCRUB_PATIENCE);
  }

  void scrub(Duration patience) {
    scrubber.scrub(patience);
  }

  @Override
  public String identity() {
    return read(Identity::find).id();
  }

  /** How often it was ever opened to be served, this time included. */
  public long openings() {
    return read(Identity::find).openings();
  }

  @Override
  public String incarnation() {
    return read(Identity::find).incarnation();
  }

  /** A file is never restored while it is open. */
  @Override
  public Supplier<String> incarnations() {
    var atStart = incarnation();
    return () -> atStart;
  }

  /** By their lock files: a database that is missing must not be taken for none. */
  @Override
  public List<String> others() {
    // A missing file leaves its lock file, and a copied folder may have none.
    return Links.suffixes(path).stream()
        .map(OTHER::matcher)
        .filter(Matcher::matches)
        .map(found -> found.group(1))
        .distinct()
        .toList();
  }

  @Override
  public Optional<String> fault() {
    return writer.fault().map(reason -> "the database is not writable: " + reason);
  }

  @Override
  public int waitingWrites() {
    return writer.waiting();
  }

  /** Asks for names alone: opening a file of SQLite's, and closing it, would end its locks. */
  @Override
  public Optional<DiskUse> diskUse() {
    try {
      return Optional.of(
          new DiskUse(
              Files.size(file),
              Files.size(Path.of(file + "-wal")),
              Files.getFileStore(file).getUsableSpace()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      readers.close();
      writer.close();
      scrubber.close();
    } finally {
      FileUse.stopServing(file);
    }
    lock.close();
  }

  private static void keepOutOfGit(Path file) {
    try {
      GitIgnore.add(file);
    } catch (IOException e) {
      // Somebody else maintains the folder's list, which is no reason not to serve.
    }
  }

  /**
   * The file under its one absolute name: two links to it have one lock, and no name is left that
   * means something else to SQLite, such as {@code file:a.db}.
   */
  private static Path locate(Path path) {
    var file = path.toAbsolutePath();
    var parent = file.getParent();
    if (parent == null || Files.isDirectory(file)) {
      throw new DatabaseUnusable(file + " is a directory; expected a file");
    }
    try {
      Files.createDirectories(parent);
      // The folder of a link's target is not created: it may be a volume that is not mounted.
      var target = Links.follow(file);
      return Files.exists(target)
          ? target.toRealPath()
          : target.resolveSibling(".").toRealPath().resolve(target.getFileName());
    } catch (IOException e) {
      throw new DatabaseUnusable("the directory of " + file + " cannot be used: " + e, e);
    }
  }
}
