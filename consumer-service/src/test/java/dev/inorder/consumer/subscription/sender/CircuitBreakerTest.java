package dev.inorder.consumer.subscription.sender;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.sender.Response.Backoff;
import dev.inorder.consumer.subscription.sender.Response.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CircuitBreakerTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final Response FAILURE = Response.of(Result.FAILURE, "status 500");
  private static final Response UNREACHABLE = Response.of(Result.UNREACHABLE, "cannot connect");

  private final Random random = new Random(34);
  private final CircuitBreaker breaker = new CircuitBreaker(Optional.empty(), random);

  @Test
  void manyFailingFlowsBesideARecentSuccessDoNotOpenIt() {
    breaker.record(Response.SUCCESS, 0, NOW);

    IntStream.range(0, 1_000).forEach(ignored -> breaker.record(FAILURE, 0, NOW.plusSeconds(4)));

    assertThat(breaker.isOpen()).isFalse();
  }

  @Test
  void retriesOfKnownFailuresDoNotOpenIt() {
    IntStream.range(0, 1_000).forEach(i -> breaker.record(FAILURE, 1, NOW.plusSeconds(i)));

    assertThat(breaker.isOpen()).isFalse();
  }

  @Test
  void streakOfNewFailuresOpensItAndOneSuccessClosesIt() {
    IntStream.range(0, 15).forEach(ignored -> breaker.record(FAILURE, 0, NOW));
    assertThat(breaker.isOpen()).isFalse();

    breaker.record(FAILURE, 0, NOW);
    assertThat(breaker.isOpen()).isTrue();

    breaker.record(Response.SUCCESS, 0, NOW);
    assertThat(breaker.isOpen()).isFalse();
  }

  @Test
  void onlyProbesLengthenTheDelayUpToTenSeconds() {
    IntStream.range(0, 100).forEach(ignored -> breaker.record(UNREACHABLE, 0, NOW));
    assertThat(breaker.untilProbe(NOW).toMillis()).isBetween(750L, 1_000L);

    IntStream.rangeClosed(1, 9)
        .forEach(i -> breaker.record(UNREACHABLE, i, NOW.plusSeconds(10L * i)));
    assertThat(breaker.untilProbe(NOW.plusSeconds(90)).toMillis()).isBetween(7_500L, 10_000L);
  }

  @Test
  void whileOpenTrialsAreSpacedAndRetryAfterHoldsThemForAMinuteAtMost() {
    IntStream.range(0, 16).forEach(ignored -> breaker.record(FAILURE, 0, NOW));
    breaker.trialStarted(NOW);
    assertThat(breaker.isTrialDue(NOW.plusMillis(99))).isFalse();
    assertThat(breaker.isTrialDue(NOW.plusMillis(100))).isTrue();

    breaker.record(new Response(Result.FAILURE, "status 429", Duration.ofHours(1)), 0, NOW);

    assertThat(breaker.isTrialDue(NOW.plusSeconds(59))).isFalse();
    assertThat(breaker.isTrialDue(NOW.plusSeconds(60))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1, 1000", "2, 2000", "8, 128000", "9, 180000", "2147483647, 180000"})
  void flowBackoffDoublesUpToThreeMinutesWithJitter(int failures, long fullMs) {
    var delays =
        Stream.generate(() -> Backoff.FLOW.after(failures, Duration.ZERO, random).toMillis())
            .limit(100)
            .collect(toSet());

    assertThat(delays).hasSizeGreaterThan(50).allMatch(ms -> fullMs * 3 / 4 <= ms && ms <= fullMs);
  }
}
