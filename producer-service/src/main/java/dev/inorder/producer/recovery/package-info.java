/** Operator actions on committed events: acknowledge, repair and bulk retry. */
@NullMarked
package dev.inorder.producer.recovery;

import org.jspecify.annotations.NullMarked;
