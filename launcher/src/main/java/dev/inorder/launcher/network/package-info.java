/** Commands for a producer's readers and a consumer's upstreams. */
@NullMarked
package dev.inorder.launcher.network;

import org.jspecify.annotations.NullMarked;
