package dev.inorder.consumer.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.flowtypes.FeedLimits;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Sizes on a simulated link, with a backlog of 1 kB events and a report that fills its capacity.
 */
class FetchSizesTest {
  private final FetchSizes sizes = new FetchSizes();

  @Test
  void sizesSettleOnASlowLinkAndGrowAgainOnAFastOne() {
    for (int bytesPerSecond : new int[] {80_000, 8_000}) {
      assertThat(fetchTenTimes(bytesPerSecond))
          .isBetween(Duration.ofSeconds(2), Duration.ofSeconds(4));
    }

    fetchTenTimes(10_000_000);

    assertThat(sizes.events()).isEqualTo(FeedLimits.PAGE_EVENTS);
    assertThat(sizes.capacity(0, 0)).isEqualTo(FeedLimits.REQUEST_BYTES);
  }

  @Test
  void highLatencyDoesNotKeepPagesAtOneEvent() {
    sizes.failed(500, Duration.ZERO);

    sizes.served(new FetchSizes.Transfer(500, 500, 1, Duration.ofSeconds(5)));

    assertThat(sizes.events()).isEqualTo(2);
  }

  @Test
  void timeoutGrowsOnlyWhenASingleEventExceedsIt() {
    var first = sizes.silence();
    sizes.failed(500, first);
    sizes.failed(500, Duration.ZERO);
    assertThat(sizes.silence()).isEqualTo(first);

    sizes.failed(500, first);

    assertThat(sizes.silence()).isEqualTo(first.multipliedBy(2));
  }

  @Test
  void refusedSizeIsTriedAgainLater() {
    sizes.tooLarge(30_000, 0);

    assertThat(sizes.capacity(500, 1)).isEqualTo(19_500);
    assertThat(sizes.capacity(500, Duration.ofMinutes(2).toNanos())).isGreaterThan(30_000);
  }

  /** Returns how long the last fetch took. */
  private Duration fetchTenTimes(int bytesPerSecond) {
    var took = Duration.ZERO;
    for (int i = 0; i < 10; i++) {
      int sent = sizes.capacity(0, 0);
      int received = 1_000 * sizes.events();
      took = Duration.ofMillis(1_000L * (sent + received) / bytesPerSecond);
      sizes.served(new FetchSizes.Transfer(sent, received, sizes.events(), took));
    }
    return took;
  }
}
