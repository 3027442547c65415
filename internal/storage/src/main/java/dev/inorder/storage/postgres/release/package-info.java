/** Finds the releases that share a schema, and keeps out those that are too old for it. */
@NullMarked
package dev.inorder.storage.postgres.release;

import org.jspecify.annotations.NullMarked;
