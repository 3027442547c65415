package dev.inorder.consumer.subscription.queue;

/** What is left to do after {@link QueueStore#advance}. */
public enum QueueProgress {
  CAUGHT_UP,
  BEHIND,
  /** A replay has come to a flow that a worker holds. */
  AWAITING_WORKER,
  /** The database was restored or is being refilled. Nothing is queued until that is accepted. */
  RESTORED
}
