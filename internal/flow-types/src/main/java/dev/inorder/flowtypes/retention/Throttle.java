package dev.inorder.flowtypes.retention;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * How long one round of retention rests after a transaction: long enough not to be noticed, unless
 * new events have outrun it for some time. A burst is made up for later.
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

  private static final Duration LONGEST_PATIENCE = Duration.ofHours(1);

  /** How far it may fall behind, which lets a database grow by about a tenth. */
  private final Duration patience;

  private long newest;
  private long steppedAt;
  private long arrivedAt;

  /** The events that it should have deleted by now, and the nanoseconds in which they added up. */
  private double debt;

  private double behind;

  /** Times are those of {@link System#nanoTime}. */
  Throttle(Duration period, long now) {
    this.patience = Collections.min(List.of(period.dividedBy(10), LONGEST_PATIENCE));
    this.steppedAt = now;
    this.arrivedAt = now;
  }

  /** So many times as long as has passed since a {@link System#nanoTime}. */
  static Duration rest(long start, double times) {
    return Duration.ofNanos(
        Math.min((long) (times * (System.nanoTime() - start)), LONGEST_REST.toNanos()));
  }

  /** Returns how many times as long as this window took it should rest. */
  double after(DeletionStore.Window window, long now) {
    long arrived = newest == 0 ? 0 : Math.max(0, window.newest() - newest);
    newest = Math.max(newest, window.newest());
    double owed = debt + LEAD * arrived;
    debt = Math.max(0, owed - window.deleted());
    behind = debt == 0 ? 0 : (behind + (now - steppedAt)) * debt / owed;
    steppedAt = now;
    if (arrived > 0) {
      arrivedAt = now;
    }
    boolean mayHurry = behind > patience.toNanos() || now - arrivedAt > QUIET.toNanos();
    return mayHurry && window.deleted() > 0 ? SHORT_REST : REST;
  }
}
