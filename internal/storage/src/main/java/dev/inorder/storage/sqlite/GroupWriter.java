package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import dev.inorder.storage.sqlite.Group.PendingWrite;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one writer of a database: a platform thread that owns its connection. Writes that wait while
 * a commit is being synced share the next transaction. One that fails takes none of the others with
 * it, and none is answered before that transaction is committed.
 */
final class GroupWriter implements AutoCloseable {
  private static final int LARGEST_GROUP = 1_000;
  private static final int LONGEST_QUEUE = 2_000;
  private static final Duration IDLE = Duration.ofMillis(200);

  private final BlockingQueue<PendingWrite<?>> queue = new ArrayBlockingQueue<>(LONGEST_QUEUE);
  private final PendingWrite<Boolean> wakeUp = new PendingWrite<>(ignored -> true);
  private final Connection connection;
  private final OpenFiles files;
  private final Checkpoints checkpoints;
  private final Statements statements;
  private final Consumer<DatabaseEvent> events;
  private final ExecutorService executor;
  private volatile @Nullable Thread writing;
  private volatile boolean closing;
  private volatile boolean broken;
  private volatile @Nullable Throwable fault;
  private volatile boolean finished;

  GroupWriter(
      Connection connection,
      OpenFiles files,
      Checkpoints checkpoints,
      String name,
      Consumer<DatabaseEvent> events) {
    this.connection = connection;
    this.files = files;
    this.checkpoints = checkpoints;
    this.statements = new Statements(connection, Dialect.SQLITE);
    this.events = events;
    this.executor =
        Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name + " writer").factory());
    executor.execute(this::writeUntilClosed);
  }

  /** Waits for its turn, does the work and returns once it is committed. */
  <T> T write(Function<? super Statements, T> work) {
    return await(new PendingWrite<>(work));
  }

  /** Does work that commits nothing on the writer's thread, while no transaction is open. */
  <T> T betweenWrites(Supplier<T> work) {
    return await(PendingWrite.betweenWrites(work));
  }

  private <T> T await(PendingWrite<T> pending) {
    if (Thread.currentThread().equals(writing)) {
      throw new IllegalStateException(
          "nested writes are not supported: an inner write cannot commit separately");
    }
    requireOpen();
    if (!queue.offer(pending)) {
      events.accept(new DatabaseEvent.WriteRejected());
      throw new StorageUnavailable("the write queue is full");
    }
    if (finished) {
      refuseWaiting();
    }
    return Answers.await(pending.answer);
  }

  /** How many writes wait for their turn. */
  int waiting() {
    return queue.size();
  }

  /** Why the last write that met the storage failed, until one succeeds. */
  Optional<String> fault() {
    return Optional.ofNullable(fault).map(SqlFailure::reason);
  }

  /** Finishes what is waiting and closes the connection. */
  @Override
  public void close() {
    closing = true;
    // Where the queue has no room for it, nobody sleeps.
    queue.offer(wakeUp);
    executor.close();
  }

  private void requireOpen() {
    if (closing || broken) {
      throw new StorageUnavailable("the database is closing");
    }
  }

  private void writeUntilClosed() {
    writing = Thread.currentThread();
    try (connection;
        checkpoints) {
      while (!broken && !(closing && queue.isEmpty())) {
        var group = nextGroup();
        if (group.isEmpty()) {
          rest();
        } else {
          serve(group);
        }
      }
    } catch (InterruptedException | SQLException | RuntimeException | Error e) {
      breakDown(e);
    }
    // Whoever queues a write after this sees the mark and takes it out again.
    finished = true;
    refuseWaiting();
  }

  private List<PendingWrite<?>> nextGroup() throws InterruptedException {
    List<PendingWrite<?>> group = new ArrayList<>();
    var first = queue.poll(IDLE.toMillis(), TimeUnit.MILLISECONDS);
    if (first != null) {
      group.add(first);
      queue.drainTo(group, LARGEST_GROUP - 1);
    }
    group.remove(wakeUp);
    return group;
  }

  private void serve(List<PendingWrite<?>> group) {
    var between = group.stream().filter(PendingWrite::isBetweenWrites).toList();
    group.removeAll(between);
    try {
      if (!group.isEmpty()) {
        writeGroup(group);
      }
    } catch (RuntimeException | Error e) {
      between.forEach(pending -> pending.refuse(new StorageUnavailable("storage failure", e)));
      throw e;
    }
    between.forEach(this::runBetweenWrites);
  }

  private void runBetweenWrites(PendingWrite<?> pending) {
    try {
      requireOpen();
      files.requireInPlace();
      pending.run(statements);
      files.requireInPlace();
      pending.release();
    } catch (StorageUnavailable e) {
      pending.refuse(e);
    } catch (RuntimeException | Error e) {
      if (isBeyondRepair(e)) {
        breakDown(e);
      }
      pending.refuse(new StorageUnavailable("storage failure", e));
    }
  }

  private void writeGroup(List<PendingWrite<?>> group) {
    try {
      files.requireInPlace();
      statements.run("BEGIN IMMEDIATE");
      new Group(statements, events).runAll(group);
    } catch (RuntimeException | Error e) {
      undoGroup(group, e);
      return;
    }
    long start = System.nanoTime();
    try {
      statements.run("COMMIT");
      files.requireInPlace();
    } catch (RuntimeException | Error e) {
      failCommit(group, e);
      return;
    }
    succeed();
    group.forEach(PendingWrite::release);
    var took = Duration.ofNanos(System.nanoTime() - start);
    events.accept(new DatabaseEvent.Committed(group.size(), took));
    checkpoints.committed();
  }

  /**
   * A commit that failed may still be on disk, and only a restart can tell. Not so where there was
   * no room for it: what marks a transaction as committed is written last.
   */
  private void failCommit(List<PendingWrite<?>> group, Throwable cause) {
    if (ResultCode.isFullDisk(cause)) {
      undoGroup(group, cause);
      return;
    }
    breakDown(cause);
    group.forEach(pending -> pending.refuse(new CommitUnknown(cause)));
  }

  private void undoGroup(List<PendingWrite<?>> group, Throwable cause) {
    statements.rollBack(cause);
    if (isBeyondRepair(cause)) {
      breakDown(cause);
    } else {
      fail(cause);
    }
    var refusal = new StorageUnavailable("storage failure; nothing was written", cause);
    group.forEach(pending -> pending.refuse(refusal));
    events.accept(new DatabaseEvent.GroupUndone(group.size()));
  }

  private static boolean isBeyondRepair(Throwable cause) {
    return switch (cause) {
      case Error ignored -> true;
      case DatabaseUnusable ignored -> true;
      case SqlFailure failure -> ResultCode.of(failure).isFailedSync();
      default -> false;
    };
  }

  /** What is done while nobody waits. */
  private void rest() {
    files.requireInPlace();
    checkpoints.idle();
    if (fault != null) {
      tryAgain();
    }
  }

  /**
   * Finds out whether the storage takes writes again, by one page that stays as it is. Nobody who
   * comes meanwhile waits for another process's lock on top of what they wait themselves.
   */
  private void tryAgain() {
    if (ResultCode.isFullDisk(fault) && !files.haveRoom()) {
      return;
    }
    try {
      Connections.withoutWaiting(
          connection,
          () -> {
            statements.run("BEGIN IMMEDIATE");
            var version = Connections.ask(connection, "PRAGMA user_version");
            Connections.run(connection, "PRAGMA user_version = " + version);
            statements.run("COMMIT");
          });
      succeed();
    } catch (SqlFailure e) {
      statements.rollBack(e);
      if (ResultCode.of(e).isFailedSync()) {
        throw e;
      }
      fail(e);
    }
  }

  private void fail(Throwable cause) {
    if (fault == null) {
      events.accept(new DatabaseEvent.Unwritable(cause));
    }
    fault = cause;
  }

  private void succeed() {
    if (fault != null) {
      fault = null;
      events.accept(new DatabaseEvent.Writable());
    }
  }

  private void breakDown(Throwable cause) {
    fault = cause;
    broken = true;
    events.accept(new DatabaseEvent.Broken(cause));
  }

  private void refuseWaiting() {
    List<PendingWrite<?>> waiting = new ArrayList<>();
    queue.drainTo(waiting);
    waiting.forEach(pending -> pending.refuse(new StorageUnavailable("the database is closing")));
  }
}
