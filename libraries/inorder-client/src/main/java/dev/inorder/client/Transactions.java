package dev.inorder.client;

import java.sql.Connection;

/** Runs a {@link Worker}'s transactions. Implement it to use a framework's transaction manager. */
@FunctionalInterface
public interface Transactions {
  /**
   * Runs the work in a new transaction. Returns only if that has committed; rolls back and throws
   * if the work throws.
   */
  void run(Work work) throws Exception;

  /**
   * Runs the statement that allows a batch to commit, in the transaction of {@link #run}. By
   * default it runs at once. If your framework runs callbacks before it commits, run it after
   * those, and roll back if it throws.
   */
  default void beforeCommit(Connection connection, Work last) throws Exception {
    last.run(connection);
  }

  /** The statements of one transaction. */
  @FunctionalInterface
  interface Work {
    /** Runs them on the transaction's connection. */
    void run(Connection connection) throws Exception;
  }
}
