/** The file {@code inorder.yaml}, which the node, the consumer and the command line read. */
@NullMarked
package dev.inorder.nodefile;

import org.jspecify.annotations.NullMarked;
