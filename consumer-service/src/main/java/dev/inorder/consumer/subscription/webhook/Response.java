package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.queue.Attempt;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What came of one request.
 *
 * @param error for people; empty after a success
 * @param retryAfter zero unless the receiver has asked for a delay
 */
record Response(Result result, String error, Duration retryAfter) {
  static final Response SUCCESS = new Response(Result.SUCCESS, "", Duration.ZERO);

  static final Response RESEND = of(Result.RESEND, "");

  enum Result {
    SUCCESS,
    /** The cause may be this event. */
    FAILURE,
    /** There was no connection, so the cause is not this event. */
    UNREACHABLE,
    /** Status 410. */
    GONE,
    /** A reused connection was closed or out of step, so the request must go on a new one. */
    RESEND
  }

  static Response of(Result result, String error) {
    return new Response(result, error, Duration.ZERO);
  }

  /** What to record, unless the request is to be resent. */
  Optional<Attempt> attempt(QueuedEvent event, Instant now, RandomGenerator random) {
    // Where the event is not the cause, the breaker or the pause holds it back instead.
    return switch (result) {
      case SUCCESS -> Optional.of(new Attempt.Handled(event));
      case FAILURE -> {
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
  String summary() {
    return error.startsWith("status ") ? error.split(": ", 2)[0] : error;
  }
}
