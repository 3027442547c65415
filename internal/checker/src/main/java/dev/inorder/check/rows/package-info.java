/** Reads the tables of every released schema version, in the order of flows and seqs. */
@NullMarked
package dev.inorder.check.rows;

import org.jspecify.annotations.NullMarked;
