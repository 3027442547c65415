package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.SqlFailure;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Removes what is left of deleted rows from a database that is being served: runs a {@link Sweep}
 * in short steps between the writer's transactions, and then empties the log.
 */
final class Scrubber implements AutoCloseable {
  private static final Duration STEP = Duration.ofMillis(2);

  /** How long writers are left alone after a step that readers held up. */
  private static final Duration BACK_OFF = Duration.ofMillis(20);

  private static final String DATABASE = "";
  private static final String LOG = "-wal";
  private static final String INDEX = "-shm";

  private final Path file;
  private final Connection connection;
  private final GroupWriter writer;
  private final Checkpoints checkpoints;
  private final ReentrantLock running = new ReentrantLock();

  /**
   * By suffix. Closing one would drop SQLite's locks, so they stay open until SQLite has closed its
   * own. They are no channels, since an interrupt closes those.
   */
  private final Map<String, RandomAccessFile> files = new HashMap<>();

  private enum Progress {
    HELD_UP,
    ADVANCED,
    DONE
  }

  /** What lasts for one scrub. */
  private record Run(Sweep sweep, WrittenPages written, String dataVersion) {}

  /**
   * Prepares to scrub, and opens nothing yet.
   *
   * @param connection the writer's
   */
  Scrubber(Path file, Connection connection, GroupWriter writer, Checkpoints checkpoints) {
    this.file = file;
    this.connection = connection;
    this.writer = writer;
    this.checkpoints = checkpoints;
  }

  /**
   * Returns once the files are clean on the disk.
   *
   * @param patience for how long readers may prevent any progress
   * @throws StorageUnavailable if it cannot finish now
   */
  void scrub(Duration patience) {
    running.lock();
    try {
      finish(onWriter(this::begin), patience);
    } catch (IOException e) {
      throw new StorageUnavailable(file + " cannot be scrubbed: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageUnavailable("interrupted while scrubbing " + file, e);
    } finally {
      checkpoints.afterCommit(() -> {});
      running.unlock();
    }
  }

  /** To be called after all connections are closed. */
  @Override
  public void close() {
    running.lock();
    try {
      for (var open : files.values()) {
        open.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      running.unlock();
    }
  }

  private Run begin() throws IOException {
    int pageSize = Integer.parseInt(Connections.ask(connection, "PRAGMA page_size"));
    int pages = Integer.parseInt(Connections.ask(connection, "PRAGMA page_count"));
    var version = dataVersion();
    var written = new WrittenPages(connection, open(LOG), pageSize);
    checkpoints.afterCommit(written::committed);
    return new Run(new Sweep(open(DATABASE), pageSize, pages), written, version);
  }

  private void finish(Run run, Duration patience) throws IOException, InterruptedException {
    checkpointBeside();
    long advanced = System.nanoTime();
    while (true) {
      run.sweep.readAhead();
      long start = System.nanoTime();
      var progress = onWriter(() -> step(run));
      long end = System.nanoTime();
      // Otherwise the next checkpoint would sync the zeros while writers wait.
      syncBeside(DATABASE);
      if (progress == Progress.DONE) {
        syncBeside(LOG);
        return;
      } else if (progress == Progress.ADVANCED) {
        advanced = end;
        // Writers get as much time as the step took.
        Thread.sleep(Duration.ofNanos(Math.min(end - start, BACK_OFF.toNanos())));
      } else if (end - advanced < patience.toNanos()) {
        Thread.sleep(BACK_OFF);
        checkpointBeside();
      } else {
        throw new IOException("a reader keeps its log from being checkpointed");
      }
    }
  }

  /**
   * After a full checkpoint the file alone is the database, and no reader sees an older state, for
   * which it might need bytes that are unused now.
   */
  private Progress step(Run run) throws IOException {
    if (!checkpoints.complete()) {
      return Progress.HELD_UP;
    }
    if (!sweepLocked(run)) {
      return Progress.ADVANCED;
    }
    // After a power loss, an older index beside an empty log would look like lost commits.
    sync(open(INDEX), INDEX);
    return checkpoints.truncate() ? Progress.DONE : Progress.HELD_UP;
  }

  private boolean sweepLocked(Run run) throws IOException {
    Connections.withoutWaiting(connection, () -> Connections.run(connection, "BEGIN IMMEDIATE"));
    try {
      if (!dataVersion().equals(run.dataVersion)) {
        throw new IOException("another process has written to it");
      }
      return run.sweep.step(run.written.take(), STEP);
    } finally {
      Connections.run(connection, "ROLLBACK");
      // A cached page would bring the old bytes back with its next write.
      Connections.run(connection, "PRAGMA shrink_memory");
    }
  }

  /** It changes when another connection commits, or truncates the log. */
  private String dataVersion() {
    return Connections.ask(connection, "PRAGMA data_version");
  }

  /** Leaves little for the checkpoint of the next step, which writers wait for. */
  private void checkpointBeside() {
    CompletableFuture<?> underWay = onWriter(checkpoints::beginBeside);
    // The writer deals with its failure.
    underWay.handle((result, failure) -> true).join();
  }

  /** A failed sync stops the writer, since a later one may succeed without writing anything. */
  private void syncBeside(String suffix) throws IOException {
    try {
      sync(open(suffix), suffix);
    } catch (DatabaseUnusable e) {
      onWriter(() -> {
        throw e;
      });
    }
  }

  private void sync(RandomAccessFile open, String suffix) {
    try {
      open.getFD().sync();
    } catch (IOException e) {
      throw new DatabaseUnusable(file + suffix + " cannot be synced: " + e, e);
    }
  }

  private RandomAccessFile open(String suffix) throws IOException {
    var open = files.get(suffix);
    if (open == null) {
      open = new RandomAccessFile(file + suffix, suffix.equals(DATABASE) ? "rw" : "r");
      files.put(suffix, open);
    }
    return open;
  }

  private <T> T onWriter(DatabaseUnusable.FileWork<T> work) {
    return writer.betweenWrites(() -> {
      try {
        return work.run();
      } catch (IOException e) {
        throw new StorageUnavailable(file + " cannot be scrubbed: " + e.getMessage(), e);
      }
    });
  }

  /**
   * The pages that a connection has written, read from the log. SQLite copies and renumbers pages
   * with their unused bytes, so a write can bring a deleted row into a page that was swept.
   */
  static final class WrittenPages {
    private static final int HEADER = 32;
    private static final int PAGE_HEADER = 24;
    private static final int SALT = 16;

    private final Connection writer;
    private final RandomAccessFile log;
    private final int pageSize;
    private BitSet written = new BitSet();
    private long salt;
    private int seen;
    private @Nullable Exception failure;

    /** Those from now on. All calls must come from the writer's thread, between transactions. */
    WrittenPages(Connection writer, RandomAccessFile log, int pageSize) throws IOException {
      this.writer = writer;
      this.log = log;
      this.pageSize = pageSize;
      this.seen = Connections.pagesOfLog(writer);
      this.salt = seen > 0 ? read(SALT).getLong() : 0;
    }

    /** To be called after each commit, since the next one may begin the log anew. Never fails. */
    void committed() {
      try {
        readNew();
      } catch (IOException | SqlFailure e) {
        failure = e;
      }
    }

    /** The numbers of the pages since the last call. */
    BitSet take() throws IOException {
      if (failure != null) {
        throw new IOException("its log could not be followed", failure);
      }
      var taken = written;
      written = new BitSet();
      return taken;
    }

    private void readNew() throws IOException {
      int pages = Connections.pagesOfLog(writer);
      if (pages < 0) {
        throw new IOException("the length of the log is unknown");
      }
      long saltNow = pages > 0 ? read(SALT).getLong() : 0;
      for (long i = saltNow == salt ? seen : 0; i < pages; i++) {
        int number = read(HEADER + i * (PAGE_HEADER + pageSize)).getInt();
        if (number < 1) {
          throw new IOException("the log names page " + number);
        }
        written.set(number);
      }
      salt = saltNow;
      seen = pages;
    }

    private ByteBuffer read(long offset) throws IOException {
      var bytes = new byte[Long.BYTES];
      log.seek(offset);
      log.readFully(bytes);
      return ByteBuffer.wrap(bytes);
    }
  }
}
