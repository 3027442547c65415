package dev.inorder.consumer.webhook;

import dev.inorder.consumer.subscription.Subscription.Condition;
import dev.inorder.consumer.webhook.Response.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Tells a dead endpoint from failing flows. While it is open, single probes are sent instead of a
 * request for each flow. Not thread-safe.
 */
final class CircuitBreaker {
  /** A reachable endpoint is down if so many new events fail in a row and nothing succeeds. */
  static final int STREAK = 16;

  static final Duration WITHOUT_SUCCESS = Duration.ofSeconds(5);

  private final RandomGenerator random;
  private Optional<Condition> outage;
  private Instant lastSuccess = Instant.EPOCH;
  private Instant nextProbe = Instant.EPOCH;
  private int streak;
  private int probes;
  private boolean isUnreachable;

  CircuitBreaker(Optional<Condition> outage, RandomGenerator random) {
    this.outage = outage;
    this.random = random;
  }

  Optional<Condition> outage() {
    return outage;
  }

  boolean isOpen() {
    return outage.isPresent();
  }

  /** Whether the last failure had nothing to do with its event. */
  boolean isUnreachable() {
    return isUnreachable;
  }

  Duration untilProbe(Instant now) {
    return Duration.between(now, nextProbe);
  }

  void probeNow() {
    nextProbe = Instant.EPOCH;
  }

  /**
   * Takes in a response.
   *
   * @param earlierAttempts of its event; retries of known failures say little about the endpoint
   */
  void record(Response response, int earlierAttempts, Instant now) {
    if (response.result() == Result.SUCCESS) {
      outage = Optional.empty();
      lastSuccess = now;
      streak = 0;
      probes = 0;
      probeNow();
      return;
    }
    isUnreachable = response.result() == Result.UNREACHABLE;
    if (earlierAttempts == 0) {
      streak++;
    }
    boolean isDown =
        isUnreachable || (streak >= STREAK && now.isAfter(lastSuccess.plus(WITHOUT_SUCCESS)));
    // Requests that were already in flight when it opened are not probes.
    if ((isDown || isOpen()) && !now.isBefore(nextProbe)) {
      var since = outage.map(Condition::since).orElse(now.truncatedTo(ChronoUnit.MILLIS));
      outage = Optional.of(new Condition(since, response.error()));
      nextProbe = now.plus(Backoff.PROBE.after(++probes, response.retryAfter(), random));
    }
  }
}
