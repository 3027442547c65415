package dev.inorder.flowtypes.retention;

import java.time.Duration;

/**
 * How long one round of retention rests after a transaction: long enough not to be noticed, unless
 * new events would then outrun it.
 */
final class Throttle {
  /** How many times as long as it worked it rests. */
  static final int REST = 15;

  private static final double SHORT_REST = 0.5;

  /** A transaction that waited for a lock earns no long rest. */
  private static final Duration LONGEST_REST = Duration.ofSeconds(2);

  /** After this long without a new event there is nobody to disturb. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  /** It has to delete this many times what arrives, so that a backlog shrinks. */
  private static final double LEAD = 1.2;

  /** Events that it may be behind before it hurries. */
  private static final int SLACK = 2_000;

  private static final int LARGEST_DEBT = 10 * SLACK;

  private long newest;
  private double debt;
  private long arrivedAt = System.nanoTime();

  /** So many times as long as has passed since a {@link System#nanoTime}. */
  static Duration rest(long start, double times) {
    return Duration.ofNanos(
        Math.min((long) (times * (System.nanoTime() - start)), LONGEST_REST.toNanos()));
  }

  Duration after(long start, Deletions.Window window) {
    long arrived = newest == 0 ? 0 : Math.max(0, window.newest() - newest);
    newest = Math.max(newest, window.newest());
    debt = Math.clamp(debt + LEAD * arrived - window.deleted(), 0, LARGEST_DEBT);
    if (arrived > 0) {
      arrivedAt = System.nanoTime();
    }
    boolean mayHurry = debt > SLACK || System.nanoTime() - arrivedAt > QUIET.toNanos();
    return rest(start, mayHurry && window.deleted() > 0 ? SHORT_REST : REST);
  }
}
