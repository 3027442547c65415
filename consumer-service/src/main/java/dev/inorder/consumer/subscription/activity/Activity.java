package dev.inorder.consumer.subscription.activity;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Work that may still handle events of a paused subscription. Without any, it is idle. */
public sealed interface Activity {
  /**
   * A SQL worker's open transaction that has taken events, or is about to.
   *
   * @param pid empty for a prepared transaction
   * @param since empty unless the consumer's role may see it
   */
  record WorkerTransaction(
      Optional<Long> pid,
      Optional<String> role,
      Optional<String> application,
      Optional<Instant> since)
      implements Activity {}

  /** Flows with a webhook request or Kafka records whose result is not yet stored. */
  record InFlight(long flows) implements Activity {}

  /** The consumer that sends has not yet seen the pause. */
  record UninformedSender() implements Activity {}

  /** A replica that cannot report its requests, which therefore count until their timeout. */
  record SilentSender(Duration left) implements Activity {}

  /** A Kafka consumer group that the operator has named, and its records left in one topic. */
  record UnreadRecords(String group, String topic, long records) implements Activity {}
}
