/** Reads, validates and stores the definitions of subscriptions. */
@NullMarked
package dev.inorder.consumer.subscription.definition;

import org.jspecify.annotations.NullMarked;
