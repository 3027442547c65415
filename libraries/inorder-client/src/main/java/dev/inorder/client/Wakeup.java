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

  /** Ends the wait of a thread that is waiting now, and counts as no signal. */
  synchronized void nudge() {
    notify();
  }

  /** Ends all waits, now and later. */
  synchronized void close() {
    isClosed = true;
    notifyAll();
  }

  /** Returns the number of signals. Without one, it may also return before the time is over. */
  synchronized long await(long nanoseconds) {
    try {
      if (signals == 0 && !isClosed) {
        NANOSECONDS.timedWait(this, nanoseconds);
      }
    } catch (InterruptedException e) {
      // A stray interrupt that was meant for a handler only ends this wait.
    }
    long count = signals;
    signals = 0;
    return count;
  }
}
