package dev.inorder.consumer.model;

import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.Optional;

/**
 * The metadata that travels beside an event, outside its body and digest. That of the first
 * delivery is kept.
 *
 * @param trace where its advance stands in a trace
 * @param committedAt when the producer committed it, which is stored in milliseconds
 */
public record EventContext(Optional<TraceParent> trace, Optional<Instant> committedAt) {
  public static final EventContext UNKNOWN = new EventContext(Optional.empty(), Optional.empty());
}
