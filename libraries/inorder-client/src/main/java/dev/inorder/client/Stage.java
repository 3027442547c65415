package dev.inorder.client;

/** How far an event has come. Each stage includes those before it. */
public enum Stage {
  /** On the producer's disk. */
  COMMITTED,
  /** On the consumer's disk. */
  ACCEPTED,
  /** Applied by the consumer, in order. Subscriptions handle it after that. */
  APPLIED
}
