package dev.inorder.client;

import java.time.Duration;

/** Makes the batches of a worker's threads take turns after conflicts. Times are in nanoseconds. */
final class BatchPolicy {
  private static final long FIRST_SERIAL_PERIOD = Duration.ofSeconds(15).toNanos();
  private static final long LONGEST_SERIAL_PERIOD = Duration.ofMinutes(15).toNanos();

  private long serialSince;
  private long serialPeriod;

  /** Whether batches must run one at a time. */
  synchronized boolean isSerial(long now) {
    return serialPeriod > 0 && now - serialSince < serialPeriod;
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
