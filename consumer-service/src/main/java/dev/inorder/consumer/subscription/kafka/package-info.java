/** Publishes a subscription's events to Kafka. */
@NullMarked
package dev.inorder.consumer.subscription.kafka;

import org.jspecify.annotations.NullMarked;
