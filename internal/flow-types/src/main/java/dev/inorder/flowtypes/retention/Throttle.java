package dev.inorder.flowtypes.retention;

import java.time.Duration;

/**
 * How long deletion rests after a transaction: long enough not to be noticed, unless new events
 * would then outrun it.
 */
final class Throttle {
  /** How many times as long as it worked it rests. */
  private static final int REST = 15;

  /** It has to delete this many times what arrives, so that a backlog shrinks. */
  private static final double LEAD = 1.2;

  /** Events that it may be behind before it hurries, and that it remembers at most. */
  private static final int SLACK = 2_000;

  private static final int LARGEST_DEBT = 10 * SLACK;

  private long newest;
  private double debt;

  /** Starts a round, which owes nothing yet. */
  void reset() {
    newest = 0;
    debt = 0;
  }

  Duration after(Duration worked, Deletions.Window window) {
    long arrived = newest == 0 ? 0 : Math.max(0, window.newest() - newest);
    newest = Math.max(newest, window.newest());
    debt = Math.clamp(debt + LEAD * arrived - window.deleted(), 0, LARGEST_DEBT);
    return debt > SLACK && window.deleted() > 0 ? worked.dividedBy(2) : worked.multipliedBy(REST);
  }
}
