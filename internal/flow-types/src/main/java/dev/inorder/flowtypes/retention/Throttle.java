package dev.inorder.flowtypes.retention;

import java.time.Duration;

/**
 * How long deletion rests after a transaction: long enough not to be noticed, unless new events
 * would then outrun it.
 */
final class Throttle {
  /** How many times as long as it worked it rests. */
  static final int REST = 15;

  /** After this long without a new event there is nobody to disturb. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** It has to delete this many times what arrives, so that a backlog shrinks. */
  private static final double LEAD = 1.2;

  /** Events that it may be behind before it hurries, and that it remembers at most. */
  private static final int SLACK = 2_000;

  private static final int LARGEST_DEBT = 10 * SLACK;

  private long newest;
  private double debt;
  private long arrivedAt = System.nanoTime();

  /** Starts a round, which owes nothing yet. */
  void reset() {
    newest = 0;
    debt = 0;
    arrivedAt = System.nanoTime();
  }

  Duration after(Duration worked, Deletions.Window window) {
    long arrived = newest == 0 ? 0 : Math.max(0, window.newest() - newest);
    newest = Math.max(newest, window.newest());
    debt = Math.clamp(debt + LEAD * arrived - window.deleted(), 0, LARGEST_DEBT);
    if (arrived > 0) {
      arrivedAt = System.nanoTime();
    }
    boolean mayHurry = debt > SLACK || System.nanoTime() - arrivedAt > QUIET.toNanos();
    return mayHurry && window.deleted() > 0 ? worked.dividedBy(2) : worked.multipliedBy(REST);
  }
}
