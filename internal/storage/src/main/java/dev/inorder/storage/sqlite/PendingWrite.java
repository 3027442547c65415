package dev.inorder.storage.sqlite;

import dev.inorder.storage.Statements;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One request's work, from the queue to the commit that answers it. */
final class PendingWrite<T> {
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
