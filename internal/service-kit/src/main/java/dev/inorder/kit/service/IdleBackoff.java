package dev.inorder.kit.service;

import java.time.Duration;

/** A polling interval that grows with the time since something last happened. */
public final class IdleBackoff {
  /** A poll delays a change by at most this fraction of the quiet time before it. */
  private static final int DIVISOR = 10;

  private final Duration shortest;
  private final Duration longest;
  private volatile long activeAt = System.nanoTime();

  public IdleBackoff(Duration shortest, Duration longest) {
    this.shortest = shortest;
    this.longest = longest;
  }

  public void reset() {
    activeAt = System.nanoTime();
  }

  public Duration interval() {
    return interval(1);
  }

  /** For one of several pollers that together poll as often as one, once all are idle. */
  public Duration interval(int pollers) {
    long idle = System.nanoTime() - activeAt;
    return Duration.ofNanos(
        Math.clamp(idle / DIVISOR, shortest.toNanos(), longest.toNanos() * pollers));
  }
}
