package dev.inorder.consumer.subscription.queue;

import java.time.Instant;

/** The outcome of sending one event. */
public sealed interface Attempt {
  QueuedEvent event();

  /** The receiver responded with 2xx, or the broker has confirmed the record. */
  record Handled(QueuedEvent event) implements Attempt {}

  /** The event stays the next of its flow. */
  record Failed(QueuedEvent event, String error, Instant at, Instant retryAt) implements Attempt {}
}
