/** Reads other services' feeds into the inbox. */
@NullMarked
package dev.inorder.consumer.upstream;

import org.jspecify.annotations.NullMarked;
