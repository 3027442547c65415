package dev.inorder.consumer.upstream;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Remembers where recent flows end in the inbox, so that a flow with many unapplied events is not
 * read again for each new one.
 */
final class Chains {
  private static final int LIMIT = 2_000;

  private final SequencedMap<FlowId, Link> links = new LinkedHashMap<>();
  private long version = -1;

  /** The history of a flow's events up to a seq. */
  record Link(long seq, History history) {
    Link then(Event event) {
      return new Link(event.seq(), history.then(event));
    }
  }

  /** Forgets everything if somebody else has changed the inbox. */
  void continueAt(long stored) {
    if (stored != version) {
      links.clear();
    }
  }

  Optional<Link> find(FlowId flow) {
    return Optional.ofNullable(links.get(flow));
  }

  void remember(long stored, Map<FlowId, Link> ends) {
    version = stored;
    ends.forEach(links::putLast);
    while (links.size() > LIMIT) {
      links.pollFirstEntry();
    }
  }
}
