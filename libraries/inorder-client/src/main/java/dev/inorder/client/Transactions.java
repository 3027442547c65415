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

  /** The statements of one transaction. */
  @FunctionalInterface
  interface Work {
    /** Runs them on the transaction's connection. */
    void run(Connection connection) throws Exception;
  }
}
