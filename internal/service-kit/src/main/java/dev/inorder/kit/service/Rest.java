package dev.inorder.kit.service;

import java.time.Duration;

/**
 * Keeps work that grows with what there is from taking a large part of the time: behind it comes a
 * rest many times as long. For one thread.
 */
public final class Rest {
  private static final int TIMES = 20;

  private final Duration shortest;
  private long end = System.nanoTime();

  public Rest(Duration shortest) {
    this.shortest = shortest;
  }

  /** Does the work, unless it is still time to rest from the last one. */
  public void workAfter(Runnable work) {
    long start = System.nanoTime();
    if (start - end >= 0) {
      work.run();
      long done = System.nanoTime();
      end = done + Math.max(shortest.toNanos(), TIMES * (done - start));
    }
  }
}
