/** Nodes that read each other's feeds on PostgreSQL, measured against their targets. */
@NullMarked
package dev.inorder.bench.network;

import org.jspecify.annotations.NullMarked;
