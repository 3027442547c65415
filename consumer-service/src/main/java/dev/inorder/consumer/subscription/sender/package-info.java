/** Sends a subscription's events to its destination, with retries and backoff. */
@NullMarked
package dev.inorder.consumer.subscription.sender;

import org.jspecify.annotations.NullMarked;
