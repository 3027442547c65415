/**
 * Finds out whether this database, or its producer's, was restored or copied, and decides what
 * follows. docs/internals/continuity.md explains the mechanisms and their terms.
 */
@NullMarked
package dev.inorder.consumer.continuity;

import org.jspecify.annotations.NullMarked;
