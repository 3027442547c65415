package dev.inorder.client;

import java.time.Duration;

/**
 * Adapts the size and concurrency of a worker's batches to their failures. Its threads share it,
 * because any of them may retake the events of a rolled-back batch. Times are in nanoseconds.
 */
final class BatchPolicy {
  private static final long FIRST_SERIAL_PERIOD = Duration.ofSeconds(15).toNanos();
  private static final long LONGEST_SERIAL_PERIOD = Duration.ofMinutes(15).toNanos();

  private final int limit;
  private int size;
  private int suspects;
  private long serialSince;
  private long serialPeriod;

  BatchPolicy(int limit) {
    this.limit = limit;
    this.size = limit;
  }

  synchronized int size() {
    return suspects > 0 ? 1 : size;
  }

  /** Whether batches must run one at a time. */
  synchronized boolean isSerial(long now) {
    return serialPeriod > 0 && now - serialSince < serialPeriod;
  }

  synchronized void committed(int events) {
    suspects = Math.max(0, suspects - events);
    size = Math.min(limit, size + 1 + size / 4);
  }

  /** A known event failed. Smaller batches waste less work if more are about to. */
  synchronized void failed() {
    suspects = Math.max(0, suspects - 1);
    size = Math.max(1, size / 2);
  }

  /** One of these events failed. Taking them singly finds it. */
  synchronized void failedAmong(int events) {
    suspects = Math.min(suspects + events, 2 * limit);
  }

  /**
   * A batch deadlocked or could not be serialised. Batches that share rows will do so again, and
   * PostgreSQL needs a second to detect each deadlock, so they take turns for a period that grows
   * while conflicts recur. Smaller batches help against the application's other transactions.
   */
  synchronized void conflicted(long now) {
    size = Math.max(1, size / 4);
    if (!isSerial(now)) {
      boolean recurs = serialPeriod > 0 && now - serialSince < 2 * serialPeriod;
      serialPeriod =
          recurs ? Math.min(4 * serialPeriod, LONGEST_SERIAL_PERIOD) : FIRST_SERIAL_PERIOD;
      serialSince = now;
    }
  }
}
