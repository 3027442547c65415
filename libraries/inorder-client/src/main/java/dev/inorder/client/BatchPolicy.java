package dev.inorder.client;

import java.time.Duration;

/**
 * Restricts the size and concurrency of a worker's batches after failures. Its threads share it,
 * because any of them may retake the events of a rolled-back batch. Times are in nanoseconds.
 */
final class BatchPolicy {
  private static final long FIRST_SERIAL_PERIOD = Duration.ofSeconds(15).toNanos();
  private static final long LONGEST_SERIAL_PERIOD = Duration.ofMinutes(15).toNanos();

  /** Each retake may overtake another worker's call of {@code fail}, so few are kept. */
  private static final int RETAKES = 1000;

  private final int limit;
  private int suspects;
  private int retakes;
  private long serialSince;
  private long serialPeriod;

  BatchPolicy(int limit) {
    this.limit = limit;
  }

  int limit() {
    return limit;
  }

  /** These events may have been rolled back without a call of {@code fail}. */
  synchronized void rolledBack(int events) {
    retakes = Math.min(retakes + events, RETAKES);
  }

  /**
   * Whether the next take may get a rolled-back event. Otherwise that is left to the worker that is
   * about to record its failure.
   */
  synchronized boolean nextMayRetake() {
    boolean may = retakes > 0 || suspects > 0;
    retakes = Math.max(0, retakes - 1);
    return may;
  }

  synchronized int size(int wanted) {
    return suspects > 0 ? 1 : wanted;
  }

  /** Whether batches must run one at a time. */
  synchronized boolean isSerial(long now) {
    return serialPeriod > 0 && now - serialSince < serialPeriod;
  }

  /** These events have committed, or are known to fail. */
  synchronized void settled(int events) {
    suspects = Math.max(0, suspects - events);
  }

  /** One of these events failed. Taking them singly finds it. */
  synchronized void failedAmong(int events) {
    suspects = Math.min(suspects + events, 2 * limit);
  }

  /**
   * A batch deadlocked or could not be serialised. Batches that share rows will do so again, and
   * PostgreSQL needs a second to detect each deadlock, so they take turns for a period that grows
   * while conflicts recur.
   */
  synchronized void conflicted(long now) {
    if (!isSerial(now)) {
      boolean recurs = serialPeriod > 0 && now - serialSince < 2 * serialPeriod;
      serialPeriod =
          recurs ? Math.min(4 * serialPeriod, LONGEST_SERIAL_PERIOD) : FIRST_SERIAL_PERIOD;
      serialSince = now;
    }
  }
}
