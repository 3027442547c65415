package dev.inorder.kit.service;

import java.time.Duration;

/** Lets work gather under load, when it costs far less in batches. A lone item never waits. */
public final class Linger {
  private static final Duration PER_ITEM = Duration.ofMillis(1);
  private static final int ITEMS = 20;

  /** So few come together by chance, without any load. */
  private static final int FREE = 3;

  private Linger() {}

  /** Sleeps after a batch, longer after a larger one, and returns how long. */
  public static Duration after(long items) throws InterruptedException {
    var time = PER_ITEM.multipliedBy(Math.clamp(items - FREE, 0, ITEMS));
    if (time.isPositive()) {
      Thread.sleep(time);
    }
    return time;
  }
}
