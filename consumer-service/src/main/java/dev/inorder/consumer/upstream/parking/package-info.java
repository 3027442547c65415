/** The flows that cannot follow the feed, and are fetched by seq instead. */
@NullMarked
package dev.inorder.consumer.upstream.parking;

import org.jspecify.annotations.NullMarked;
