/** Reads other services' feeds into the inbox, and parks the flows that cannot follow the feed. */
@NullMarked
package dev.inorder.consumer.upstream;

import org.jspecify.annotations.NullMarked;
