/**
 * Serves the relay: leases the outbox's events, and records receipts and the consumer's progress.
 * The feed does not use this package.
 */
@NullMarked
package dev.inorder.producer.relay;

import org.jspecify.annotations.NullMarked;
