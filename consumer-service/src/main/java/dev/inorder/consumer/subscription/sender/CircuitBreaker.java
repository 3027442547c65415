package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import dev.inorder.consumer.subscription.queue.QueueStore.Selection;
import dev.inorder.consumer.subscription.sender.Response.Backoff;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.kit.service.Elapsed;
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
    return until(nextProbe, now);
  }

  /** Whether an event that has not failed yet may be sent. */
  boolean isTrialDue(Instant now) {
    return !until(nextTrial, now).isPositive();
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
    if (response.result() == Result.SUCCESS || response.result() == Result.REJECTED) {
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
        isUnreachable || (streak >= STREAK && Elapsed.exceeds(WITHOUT_SUCCESS, lastSuccess, now));
    var delay = Collections.min(List.of(response.retryAfter(), LONGEST_DELAY));
    boolean isProbe = isOpen() ? isUnreachable || earlierAttempts > 0 : isDown;
    // Requests that were already in flight when it opened are not probes.
    if (isProbe && !untilProbe(now).isPositive()) {
      var since = outage.map(Condition::since).orElse(now.truncatedTo(ChronoUnit.MILLIS));
      outage = Optional.of(new Condition(since, response.summary()));
      nextProbe = now.plus(Backoff.PROBE.after(++probes, delay, random));
    }
    if (isOpen()) {
      nextTrial = now.plus(Collections.max(List.of(until(nextTrial, now), delay)));
    }
  }

  /** A time that is further ahead than any delay is from before a backward step of the clock. */
  private static Duration until(Instant due, Instant now) {
    var left = Duration.between(now, due);
    return left.compareTo(LONGEST_DELAY) > 0 ? Duration.ZERO : left;
  }
}
