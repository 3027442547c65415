package dev.inorder.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

/** Ends one thread's wait. A signal that finds no thread waiting is kept for the next. */
final class Wakeup {
  private long signals;
  private boolean isClosed;

  synchronized void signal() {
    signals++;
    notify();
  }

  /** Ends all waits, now and later. */
  synchronized void close() {
    isClosed = true;
    notifyAll();
  }

  /** Returns the number of signals, or 0 once the time is over. */
  synchronized long await(long nanoseconds) {
    long end = System.nanoTime() + nanoseconds;
    try {
      for (long left = nanoseconds;
          left > 0 && signals == 0 && !isClosed;
          left = end - System.nanoTime()) {
        NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException e) {
      // A stray interrupt that was meant for a handler only ends this wait.
    }
    long count = signals;
    signals = 0;
    return count;
  }
}
