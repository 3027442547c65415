/** Detects that the database was restored, and opens a new epoch. */
@NullMarked
package dev.inorder.producer.epoch;

import org.jspecify.annotations.NullMarked;
