package dev.inorder.consumer.continuity;

import java.util.function.Supplier;

/**
 * Tells whether a subscription's queue is from before a restore. If it is, its events may already
 * have been handled, and must not be sent again unless an operator decides so.
 *
 * @param incarnation the database's current one, which each queue is stamped with
 */
public record QueueRule(Supplier<String> incarnation) {
  /**
   * This stamp equals no incarnation. Queues get it when a relay has revealed a rollback, which
   * leaves the incarnation as it was.
   */
  public static final String REFILLING = "refilling";

  public enum Verdict {
    UNCHANGED,
    RESTORED
  }

  public String stamp() {
    return incarnation.get();
  }

  public Verdict check(String stored) {
    return stored.equals(stamp()) ? Verdict.UNCHANGED : Verdict.RESTORED;
  }
}
