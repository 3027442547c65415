package dev.inorder.consumer.subscription.queue;

/**
 * The stored events of one kind up to a position.
 *
 * @param hasNoEndInTime whether the event after that position was applied no later than the last of
 *     these, so that no time separates them
 */
record KindCount(String kind, long events, long lastAppliedAt, boolean hasNoEndInTime) {}
