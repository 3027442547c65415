/** Deletes a source's old events and erased flows, and keeps their bases. */
@NullMarked
package dev.inorder.consumer.retention;

import org.jspecify.annotations.NullMarked;
