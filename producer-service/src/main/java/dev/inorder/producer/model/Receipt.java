package dev.inorder.producer.model;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.ReceiveWord;

/** The result of delivering one claimed event, as a relay reports it. */
public sealed interface Receipt {
  EventId eventId();

  /** The consumer has the event: it responded with accepted, or with duplicate and this digest. */
  record Delivered(EventId eventId, Digest digest) implements Receipt {}

  /** The consumer refused it in a way that no repetition changes. */
  record Quarantine(EventId eventId, ReceiveWord reason) implements Receipt {}

  /** The delivery failed transiently, so the flow backs off. */
  record Deferred(EventId eventId) implements Receipt {}

  /**
   * The delivery was not tried or its result is unknown, so the event can be claimed again at once.
   */
  record Returned(EventId eventId) implements Receipt {}

  /** The event is in flight on Kafka. The consumer's response is reported later. */
  record Sent(EventId eventId) implements Receipt {}
}
