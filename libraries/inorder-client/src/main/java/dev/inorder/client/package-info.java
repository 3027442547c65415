/**
 * Inorder for Java 17 and newer.
 *
 * <p>On PostgreSQL, {@link dev.inorder.client.Outbox} appends events in your transaction, and
 * {@link dev.inorder.client.Worker} handles them in one.
 */
@NullMarked
package dev.inorder.client;

import org.jspecify.annotations.NullMarked;
