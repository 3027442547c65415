/** Deletes old events and erased flows, the same way at the producer and the consumer. */
@NullMarked
package dev.inorder.flowtypes.retention;

import org.jspecify.annotations.NullMarked;
