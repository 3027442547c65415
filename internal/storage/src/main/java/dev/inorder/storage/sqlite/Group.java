package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs writes in one open transaction, so that one that fails takes none of the others with it. */
record Group(Statements statements, Consumer<DatabaseEvent> events) {
  /**
   * Runs all as if they were one, since a savepoint has SQLite keep a copy of every page that is
   * changed behind it. Where one fails, that is undone, and each runs again in a savepoint of its
   * own.
   */
  void runAll(List<PendingWrite<?>> group) {
    try {
      group.forEach(pending -> pending.run(statements));
    } catch (RuntimeException | StackOverflowError e) {
      undo("ROLLBACK", e);
      statements.run("BEGIN IMMEDIATE");
      group.forEach(this::runInSavepoint);
    }
  }

  private void runInSavepoint(PendingWrite<?> pending) {
    statements.run("SAVEPOINT request");
    try {
      pending.run(statements);
    } catch (RuntimeException | StackOverflowError e) {
      undo("ROLLBACK TO request", e);
      pending.fail(e);
      events.accept(new DatabaseEvent.WriteUndone(e));
    }
    statements.run("RELEASE request");
  }

  /**
   * Undoes a write that failed, or throws the failure on where it concerns more than that write.
   */
  private void undo(String sql, Throwable cause) {
    if (cause instanceof SqlFailure failure && !ResultCode.of(failure).isOfTheStatement()) {
      throw failure;
    }
    try {
      statements.run(sql);
    } catch (SqlFailure e) {
      e.addSuppressed(cause);
      throw e;
    }
  }

  /** One request's work, from the queue to the commit that answers it. */
  static final class PendingWrite<T> {
    final CompletableFuture<T> answer = new CompletableFuture<>();
    private final Function<? super Statements, T> work;
    private boolean isBetweenWrites;
    private @Nullable Runnable release;

    PendingWrite(Function<? super Statements, T> work) {
      this.work = work;
    }

    /** Work that needs the writer's connection outside any transaction. */
    static <T> PendingWrite<T> betweenWrites(Supplier<T> work) {
      var pending = new PendingWrite<T>(ignored -> work.get());
      pending.isBetweenWrites = true;
      return pending;
    }

    boolean isBetweenWrites() {
      return isBetweenWrites;
    }

    /** Does the work; what it returned is kept back until {@link #release}. */
    void run(Statements statements) {
      T result = work.apply(statements);
      release = () -> answer.complete(result);
    }

    /** Keeps a failure of this work alone back, like a result. */
    void fail(Throwable cause) {
      release = () -> answer.completeExceptionally(cause);
    }

    /** Answers, now that the group is committed. */
    void release() {
      if (release == null) {
        throw new IllegalStateException("cannot complete a write that never ran");
      }
      release.run();
    }

    /** Answers in place of whatever the work returned. */
    void refuse(RuntimeException cause) {
      answer.completeExceptionally(cause);
    }
  }
}
