/** Lets requests wait until a flow changes. */
@NullMarked
package dev.inorder.producer.watch;

import org.jspecify.annotations.NullMarked;
