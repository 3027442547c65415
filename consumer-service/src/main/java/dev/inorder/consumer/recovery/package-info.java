/** Operator actions on accepted events: void and evict. */
@NullMarked
package dev.inorder.consumer.recovery;

import org.jspecify.annotations.NullMarked;
