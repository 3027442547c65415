/** The databases that tests run on. */
@NullMarked
package dev.inorder.scratch;

import org.jspecify.annotations.NullMarked;
