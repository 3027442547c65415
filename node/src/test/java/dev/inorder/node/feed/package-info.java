/** Tests of nodes that read each other's feeds. */
@NullMarked
package dev.inorder.node.feed;

import org.jspecify.annotations.NullMarked;
