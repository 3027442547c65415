/** The HTTP client with which one Inorder process calls another. */
@NullMarked
package dev.inorder.peer;

import org.jspecify.annotations.NullMarked;
