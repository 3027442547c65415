/**
 * Finds out whether this database, or a reader's, was restored or copied, and decides what follows.
 * docs/internals/continuity.md explains the mechanisms and their terms.
 */
@NullMarked
package dev.inorder.producer.continuity;

import org.jspecify.annotations.NullMarked;
