/** Fires the timeouts of flow types when they are due. */
@NullMarked
package dev.inorder.producer.timeout;

import org.jspecify.annotations.NullMarked;
