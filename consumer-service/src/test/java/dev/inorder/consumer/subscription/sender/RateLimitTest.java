package dev.inorder.consumer.subscription.sender;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RateLimitTest {
  private static final long SECOND = 1_000_000_000;
  private static final long MS = 1_000_000;

  private final RateLimit limit = new RateLimit(0);

  @ParameterizedTest
  @ValueSource(ints = {1, 5, 100, 5_000})
  void lateTimersAndSlowConnectsNeitherExceedNorLowerTheRate(int rate) {
    limit.set(OptionalDouble.of(rate));
    var random = new Random(rate);
    List<Long> connected = new ArrayList<>();
    for (long now = 0; now < 20 * SECOND; ) {
      var wait = limit.tryStart(now);
      if (wait.isZero()) {
        connected.add(now + random.nextLong(400 * MS));
      } else {
        now += wait.toNanos() + random.nextLong(2 * MS);
      }
    }

    var writes =
        connected.stream().sorted().map(at -> at + limit.reserveWrite(at).toNanos()).toList();

    assertThat(writes).hasSizeGreaterThan(rate * 18);
    assertThat(
            IntStream.range(rate, writes.size())
                .mapToLong(i -> writes.get(i) - writes.get(i - rate))
                .min()
                .orElseThrow())
        .isGreaterThan(SECOND + 40 * MS);
  }

  @Test
  void idleTimeEarnsNoBurst() {
    limit.set(OptionalDouble.of(5));

    assertThat(limit.tryStart(60 * SECOND)).isZero();
    assertThat(limit.tryStart(60 * SECOND)).isGreaterThan(Duration.ofMillis(200));
  }

  @Test
  void newRateCountsFromTheLastRequest() {
    assertThat(List.of(limit.tryStart(0), limit.reserveWrite(0))).containsOnly(Duration.ZERO);

    limit.set(OptionalDouble.of(0.001));
    assertThat(limit.tryStart(SECOND)).isGreaterThan(Duration.ofSeconds(999));
    limit.set(OptionalDouble.of(2));
    assertThat(limit.tryStart(SECOND)).isZero();
    limit.set(OptionalDouble.empty());
    assertThat(limit.tryStart(SECOND)).isZero();
  }
}
