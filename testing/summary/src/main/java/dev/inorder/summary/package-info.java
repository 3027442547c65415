/** The last lines of a build. */
@NullMarked
package dev.inorder.summary;

import org.jspecify.annotations.NullMarked;
