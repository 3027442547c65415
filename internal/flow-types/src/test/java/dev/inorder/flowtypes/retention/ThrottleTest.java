package dev.inorder.flowtypes.retention;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.flowtypes.retention.DeletionLoop.Throttle;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Runs the throttle on simulated time, in which a window of 200 events takes 10 ms. */
class ThrottleTest {
  private static final int WINDOW = 200;
  private static final long WORK_NANOS = 10_000_000;

  /** Events per second while it rests fully. */
  private static final int SLOW = 1_250;

  private final Throttle throttle = new Throttle(Duration.ofSeconds(1_000), 0);
  private long now;
  private double newest = 1;

  @Test
  void burstOfLessThanATenthOfThePeriodDoesNotHurryIt() {
    assertThat(deletedPerSecond(5_000, 90)).isBetween(SLOW - 10, SLOW + 10);
  }

  @Test
  void lastingLoadIsOutrun() {
    deletedPerSecond(5_000, 300);

    assertThat(deletedPerSecond(5_000, 3_000)).isBetween(5_900, 6_100);
  }

  @Test
  void itRestsAgainOnceItHasCaughtUp() {
    deletedPerSecond(5_000, 300);
    deletedPerSecond(100, 600);

    assertThat(deletedPerSecond(5_000, 90)).isBetween(SLOW - 10, SLOW + 10);
  }

  @Test
  void itHurriesWhileNothingArrives() {
    assertThat(deletedPerSecond(0, 100)).isGreaterThan(10 * SLOW);
  }

  private int deletedPerSecond(int arrivalsPerSecond, int seconds) {
    long end = now + seconds * 1_000_000_000L;
    int deleted = 0;
    for (; now < end; deleted += WINDOW) {
      var window =
          new DeletionStore.Window(List.of(), Map.of(), WINDOW, Optional.empty(), (long) newest);
      long step = (long) (WORK_NANOS * (1 + throttle.after(window, now)));
      now += step;
      newest += arrivalsPerSecond * step / 1e9;
    }
    return deleted / seconds;
  }
}
