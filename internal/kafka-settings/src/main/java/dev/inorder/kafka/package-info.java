/** The settings of Kafka's client, which the relay and the consumer share. */
@NullMarked
package dev.inorder.kafka;

import org.jspecify.annotations.NullMarked;
