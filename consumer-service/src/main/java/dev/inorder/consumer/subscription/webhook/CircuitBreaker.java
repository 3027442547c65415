package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.Subscription.Condition;
import dev.inorder.consumer.subscription.queue.SourceQueue.Selection;
import dev.inorder.consumer.subscription.webhook.Response.Result;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Tells a dead endpoint from failing flows. While it is open, single probes are sent instead of a
 * retry for each flow. An endpoint that responds may just reject those events, so new ones are
 * still tried, at a limited rate. Not thread-safe.
 */
final class CircuitBreaker {
  /** A reachable endpoint is down if so many new events fail in a row and nothing succeeds. */
  static final int STREAK = 16;

  static final Duration WITHOUT_SUCCESS = Duration.ofSeconds(5);

  private static final Duration BETWEEN_TRIALS = Duration.ofMillis(100);

  /** A longer Retry-After holds back only its own flow. */
  private static final Duration LONGEST_DELAY = Duration.ofMinutes(1);

  private final RandomGenerator random;
  private Optional<Condition> outage;
  private Instant lastSuccess = Instant.EPOCH;
  private Instant nextProbe = Instant.EPOCH;
  private Instant nextTrial = Instant.EPOCH;
  private int trials;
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

  /** Whether an event that has not failed yet may be sent. */
  boolean isTrialDue(Instant now) {
    return !now.isBefore(nextTrial);
  }

  void trialStarted(Instant now) {
    trials++;
    nextTrial = now.plus(BETWEEN_TRIALS);
  }

  /**
   * Trials alternate between the newest event, which gets past a run of bad ones, and the oldest.
   */
  Selection nextTrial() {
    return isOpen() && trials % 2 == 0 ? Selection.NEWEST : Selection.OLDEST;
  }

  void probeNow() {
    nextProbe = Instant.EPOCH;
    nextTrial = Instant.EPOCH;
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
    var delay = Collections.min(List.of(response.retryAfter(), LONGEST_DELAY));
    boolean isProbe = isOpen() ? isUnreachable || earlierAttempts > 0 : isDown;
    // Requests that were already in flight when it opened are not probes.
    if (isProbe && !now.isBefore(nextProbe)) {
      var since = outage.map(Condition::since).orElse(now.truncatedTo(ChronoUnit.MILLIS));
      outage = Optional.of(new Condition(since, response.summary()));
      nextProbe = now.plus(Backoff.PROBE.after(++probes, delay, random));
    }
    if (isOpen()) {
      nextTrial = Collections.max(List.of(nextTrial, now.plus(delay)));
    }
  }
}
