package dev.inorder.consumer.subscription.webhook;

import java.time.Duration;

/**
 * What came of one request.
 *
 * @param error for people; empty after a success
 * @param retryAfter zero unless the receiver has asked for a delay
 */
record Response(Result result, String error, Duration retryAfter) {
  static final Response SUCCESS = new Response(Result.SUCCESS, "", Duration.ZERO);

  enum Result {
    SUCCESS,
    /** The cause may be this event. */
    FAILURE,
    /** There was no connection, so the cause is not this event. */
    UNREACHABLE,
    /** Status 410. */
    GONE
  }

  static Response of(Result result, String error) {
    return new Response(result, error, Duration.ZERO);
  }

  /**
   * The error without the receiver's text, which may quote a payload and so is stored only with its
   * event.
   */
  String summary() {
    return error.startsWith("status ") ? error.split(": ", 2)[0] : error;
  }
}
