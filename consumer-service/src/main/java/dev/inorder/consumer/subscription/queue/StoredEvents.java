package dev.inorder.consumer.subscription.queue;

import java.time.Instant;
import java.util.Optional;

/**
 * The stored events that some kinds match in one source.
 *
 * @param identity that of the source's database
 * @param count at most {@link #COUNTED_UP_TO}
 * @param oldest when the first of them was applied, if there is one; the epoch if that is unknown
 * @param after the effect position after which they, and all later ones, begin
 */
public record StoredEvents(String identity, long count, Optional<Instant> oldest, long after) {
  public static final int COUNTED_UP_TO = 10_000;
}
