package dev.inorder.producer.relay;

/** How the delivery of claimed events went; of several the last one here counts for their flow. */
public enum DeliveryOutcome {
  /** All of them are accepted. */
  DELIVERED,
  /** Some are in flight on Kafka, and the others are accepted. */
  SENT,
  /** Something is left, and may be tried again at once. */
  RETURNED,
  /** Something failed, and the flow should wait. */
  DEFERRED
}
