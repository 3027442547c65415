package dev.inorder.kit.service;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * A clock to wait by. Where the one below it is set back, this one stands still for a moment and
 * goes on; otherwise whoever waits would wait longer by all that it was set back.
 */
public final class SteadyClock implements InstantSource {
  private final InstantSource clock;
  private Instant last;
  private Duration setBack = Duration.ZERO;

  public SteadyClock(InstantSource clock) {
    this.clock = clock;
    this.last = clock.instant();
  }

  @Override
  public synchronized Instant instant() {
    var now = clock.instant();
    if (now.isBefore(last)) {
      setBack = setBack.plus(Duration.between(now, last));
    }
    last = now;
    return now.plus(setBack);
  }
}
