/** Which consumer sends a subscription's events, and what still runs after a pause. */
@NullMarked
package dev.inorder.consumer.subscription.activity;

import org.jspecify.annotations.NullMarked;
