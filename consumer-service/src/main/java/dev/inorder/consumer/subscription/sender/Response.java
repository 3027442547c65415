package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.queue.Attempt;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The result of sending one event.
 *
 * @param error for people; empty after a success
 * @param retryAfter zero unless the receiver has asked for a delay
 */
public record Response(Result result, String error, Duration retryAfter) {
  public static final Response SUCCESS = new Response(Result.SUCCESS, "", Duration.ZERO);

  public static final Response RESEND = of(Result.RESEND, "");

  public static final Response DAMAGED =
      of(Result.FAILURE, "the stored body is damaged; evict the event to replace it");

  public enum Result {
    SUCCESS,
    /** The cause may be this event. */
    FAILURE,
    /** The destination works, but does not take this event now. */
    REJECTED,
    /** The destination is unusable, so the cause is not this event. */
    UNREACHABLE,
    /** Status 410. */
    GONE,
    /** A reused connection was closed or out of step, so the request must go on a new one. */
    RESEND
  }

  public static Response of(Result result, String error) {
    return new Response(result, error, Duration.ZERO);
  }

  /** What to record, unless the request is to be resent. */
  Optional<Attempt> attempt(QueuedEvent event, Instant now, RandomGenerator random) {
    // Where the event is not the cause, the breaker or the pause holds it back instead.
    return switch (result) {
      case SUCCESS -> Optional.of(new Attempt.Handled(event));
      case FAILURE, REJECTED -> {
        var retryAt = now.plus(Backoff.FLOW.after(event.attempts() + 1, retryAfter, random));
        yield Optional.of(new Attempt.Failed(event, error, now, retryAt));
      }
      case UNREACHABLE, GONE -> Optional.of(new Attempt.Failed(event, error, now, now));
      case RESEND -> Optional.empty();
    };
  }

  /**
   * The error without the receiver's text, which may quote a payload and so is stored only with its
   * event.
   */
  public String summary() {
    return error.startsWith("status ") ? error.split(": ", 2)[0] : error;
  }

  /** Delays that double from one second, less up to a quarter of jitter. */
  record Backoff(Duration longest) {
    /** For a flow. The SQL function {@code subscription_retry_at} has the same. */
    static final Backoff FLOW = new Backoff(Duration.ofMinutes(3));

    /** For probing an endpoint, which costs one request and holds up every flow. */
    static final Backoff PROBE = new Backoff(Duration.ofSeconds(10));

    private static final long FIRST_MS = 1_000;
    private static final int DOUBLINGS = 8;

    /** The delay after so many failures in a row, or the receiver's if that is longer. */
    Duration after(int failures, Duration requested, RandomGenerator random) {
      long full = Math.min(FIRST_MS << Math.clamp(failures - 1, 0, DOUBLINGS), longest.toMillis());
      return Duration.ofMillis(
          Math.max(random.nextLong(full * 3 / 4, full + 1), requested.toMillis()));
    }
  }
}
