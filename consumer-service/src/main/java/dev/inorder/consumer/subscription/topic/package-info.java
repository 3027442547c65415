/**
 * Remembers the Kafka topics that subscriptions write to, and notices when one changes. No class
 * here needs Kafka's client.
 */
@NullMarked
package dev.inorder.consumer.subscription.topic;

import org.jspecify.annotations.NullMarked;
