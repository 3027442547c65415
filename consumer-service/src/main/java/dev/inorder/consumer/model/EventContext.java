package dev.inorder.consumer.model;

import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.Optional;

/**
 * What travels beside an event and is no part of its body or digest. The first delivery's counts.
 *
 * @param trace where its advance stands in a trace
 * @param committedAt when the producer committed it, which is stored in milliseconds
 */
public record EventContext(Optional<TraceParent> trace, Optional<Instant> committedAt) {
  public static final EventContext UNKNOWN = new EventContext(Optional.empty(), Optional.empty());
}
