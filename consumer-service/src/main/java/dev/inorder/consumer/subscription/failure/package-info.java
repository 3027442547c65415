/** Groups a subscription's failing flows by their error, and retries or skips many at once. */
@NullMarked
package dev.inorder.consumer.subscription.failure;

import org.jspecify.annotations.NullMarked;
