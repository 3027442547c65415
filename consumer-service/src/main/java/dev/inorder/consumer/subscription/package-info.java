/** Subscriptions: which applied events users' code gets, and how far it has handled them. */
@NullMarked
package dev.inorder.consumer.subscription;

import org.jspecify.annotations.NullMarked;
