package dev.inorder.consumer.source;

import dev.inorder.event.Mark;
import dev.inorder.event.SourceId;
import java.util.Optional;

/** Whose events are in an inbox, as one store keeps it. Each method is one whole transaction. */
public interface Origin {

  /** The producer's database that the events are from; nothing before one has named itself. */
  Optional<SourceId> source();

  /** Whether the events are this source's, or nobody's yet. */
  default boolean admits(SourceId other) {
    return source().orElse(other).equals(other);
  }

  /**
   * Writes down whose events these are, for good, unless there are some already and nobody said
   * whose.
   *
   * @return whether they are this source's now
   */
  boolean settle(SourceId source);

  /** Whether there are events, and nobody has said whose. */
  boolean hasAnonymousEvents();

  /** The latest mark that came with events, if any came with one. */
  Optional<Mark> latest();
}
