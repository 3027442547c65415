package dev.inorder.storage.sqlite;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import java.util.List;
import java.util.function.Consumer;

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
}
