/** Dispatch state in tables, which all replicas share. */
@NullMarked
package dev.inorder.producer.relay.postgres;

import org.jspecify.annotations.NullMarked;
