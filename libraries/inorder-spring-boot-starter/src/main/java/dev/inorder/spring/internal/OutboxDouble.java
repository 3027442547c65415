package dev.inorder.spring.internal;

import java.sql.Connection;

/** A bean of this type takes the place of the producer's schema. The test kit has one. */
public interface OutboxDouble {
  /** Runs the client's calls of the producer's functions, in the current transaction. */
  Connection connection();

  /** Keeps the current transaction from committing, unless it rolls back to a savepoint. */
  void preventCommit();
}
