/** Requests to the producer and the consumer. */
@NullMarked
package dev.inorder.relay.transport.http;

import org.jspecify.annotations.NullMarked;
