package dev.inorder.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** Whether a worker is stopping, and how long its batches have left. Times are in nanoseconds. */
final class Shutdown {
  private final CountDownLatch begun = new CountDownLatch(1);
  private final Duration timeout;
  private volatile long deadline;

  Shutdown(Duration timeout) {
    this.timeout = timeout;
  }

  /** Only the first call starts the timeout. */
  synchronized void begin() {
    if (!hasBegun()) {
      deadline = System.nanoTime() + timeout.toNanos();
      begun.countDown();
    }
  }

  boolean hasBegun() {
    return begun.getCount() == 0;
  }

  long timeLeft() {
    return hasBegun() ? deadline - System.nanoTime() : Long.MAX_VALUE;
  }

  boolean beginsWithin(long time) {
    try {
      return begun.await(time, NANOSECONDS);
    } catch (InterruptedException e) {
      // A stray interrupt that was meant for a handler does not stop the worker.
      return hasBegun();
    }
  }
}
