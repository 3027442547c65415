/** Deletes the outbox's old events, keeps their bases, and erases flows. */
@NullMarked
package dev.inorder.producer.retention;

import org.jspecify.annotations.NullMarked;
