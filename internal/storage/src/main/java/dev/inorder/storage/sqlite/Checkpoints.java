package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.SqlFailure;
import java.sql.Connection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/**
 * Moves the log into the database. SQLite by itself would do that inside a commit, which then takes
 * long, and would keep silent about a disk that fails. So most of a long log is moved beside the
 * writer. The writer moves only the little that has come meanwhile, after which SQLite begins the
 * log anew.
 */
final class Checkpoints implements AutoCloseable {
  /** Pages that are worth moving while others wait to be written. */
  private static final int MANY = 5_000;

  /** Pages behind which the writer waits, so that the log does not grow without end. */
  private static final int TOO_MANY = 2 * MANY;

  private final Connection writer;
  private final Connection beside;
  private final Consumer<DatabaseEvent> events;
  private final ExecutorService executor;
  private Optional<CompletableFuture<Optional<SqlFailure>>> underWay = Optional.empty();

  /** Pages of the log that a checkpoint was for, whether it could move them or not. */
  private int seen;

  private boolean isDue;
  private volatile Runnable afterCommit = () -> {};

  /**
   * Prepares to checkpoint.
   *
   * @param writer the connection of the thread that calls this
   * @param beside another one, for this alone
   * @param events told of each checkpoint that fails, where that loses nothing
   */
  Checkpoints(Connection writer, Connection beside, String name, Consumer<DatabaseEvent> events) {
    this.writer = writer;
    this.beside = beside;
    this.events = events;
    this.executor =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name + " checkpoint").factory());
  }

  /**
   * To be called after each commit.
   *
   * @throws SqlFailure if the log or the database could not be synced, or a file is damaged
   */
  void committed() {
    afterCommit.run();
    isDue = true;
    int pages = pagesOfLog();
    // Fewer than before: it was begun anew.
    seen = Math.min(seen, pages);
    if (underWay.isEmpty()) {
      if (pages - seen >= MANY) {
        var _ = beginBeside();
      }
    } else if (underWay.get().isDone() || pages - seen >= TOO_MANY) {
      finish();
      seen = pages;
    }
  }

  /** To be called while nobody waits; otherwise like {@link #committed}. */
  void idle() {
    if (isDue && underWay.map(CompletableFuture::isDone).orElse(true)) {
      isDue = false;
      finish();
    }
  }

  /** Sets what runs on the writer's thread after each commit. Any thread may call this. */
  void afterCommit(Runnable listener) {
    afterCommit = listener;
  }

  /** Begins a checkpoint beside the writer, unless one is under way, and returns it. */
  CompletableFuture<?> beginBeside() {
    if (underWay.isEmpty()) {
      underWay =
          Optional.of(
              CompletableFuture.supplyAsync(() -> Connections.checkpoint(beside), executor));
    }
    return underWay.get();
  }

  /**
   * Moves the whole log into the database and syncs it, and says whether readers allowed that.
   *
   * @throws SqlFailure if it fails for another reason
   */
  boolean complete() {
    if (!underWay.map(CompletableFuture::isDone).orElse(true)) {
      return false;
    }
    awaitBeside().map(DatabaseEvent.CheckpointFailed::new).ifPresent(events);
    return Connections.checkpointSoon(writer, "FULL");
  }

  /** Empties a log that is {@link #complete}, and says whether readers allowed that. */
  boolean truncate() {
    return Connections.checkpointSoon(writer, "TRUNCATE");
  }

  @Override
  public void close() {
    executor.close();
    Connections.close(beside);
  }

  private void finish() {
    awaitBeside()
        .or(() -> Connections.checkpoint(writer))
        .map(DatabaseEvent.CheckpointFailed::new)
        .ifPresent(events);
  }

  private Optional<SqlFailure> awaitBeside() {
    var failure = underWay.flatMap(Answers::await);
    underWay = Optional.empty();
    return failure;
  }

  private int pagesOfLog() {
    try {
      return Connections.pagesOfLog(writer);
    } catch (SqlFailure e) {
      // The next commit meets whatever it is, and has the means to deal with it.
      events.accept(new DatabaseEvent.CheckpointFailed(e));
      return seen;
    }
  }
}
