/** The producer, the consumer and the console in one process. */
@NullMarked
package dev.inorder.node;

import org.jspecify.annotations.NullMarked;
