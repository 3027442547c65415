/** Writes the first files of a project: {@code init}. */
@NullMarked
package dev.inorder.launcher.init;

import org.jspecify.annotations.NullMarked;
