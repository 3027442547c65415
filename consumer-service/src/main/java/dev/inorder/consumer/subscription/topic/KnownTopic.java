package dev.inorder.consumer.subscription.topic;

/**
 * A topic as a subscription remembers it.
 *
 * @param usedPartitions how many the flows are spread over; fewer than all if an operator has kept
 *     them where they were
 */
public record KnownTopic(
    long subscription, String name, TopicIdentity identity, int usedPartitions) {}
