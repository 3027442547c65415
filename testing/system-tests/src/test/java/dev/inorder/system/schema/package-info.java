/** Generates the files in {@code docs/internals/schema} from migrated databases. */
@NullMarked
package dev.inorder.system.schema;

import org.jspecify.annotations.NullMarked;
