/**
 * Inorder for Java 25 and newer.
 *
 * <p>On PostgreSQL, {@link dev.inorder.client.Outbox} appends events in your transaction, and
 * {@link dev.inorder.client.Worker} handles them in one. On any database, {@link
 * dev.inorder.client.ProducerClient} appends over HTTP, and {@link
 * dev.inorder.client.WebhookVerifier} checks what a webhook receives.
 */
@NullMarked
package dev.inorder.client;

import org.jspecify.annotations.NullMarked;
