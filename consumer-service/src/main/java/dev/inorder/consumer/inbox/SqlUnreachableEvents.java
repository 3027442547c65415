package dev.inorder.consumer.inbox;

import dev.inorder.consumer.store.EvictedTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.Signature;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;

/**
 * Makes way for a base. An event behind a gap can never be applied once the producer has deleted
 * the missing ones.
 */
final class SqlUnreachableEvents {
  private static final int PAGE = 500;
  private static final Signature BY =
      new Signature("consumer", "the producer has deleted this event and missing ones before it");

  private SqlUnreachableEvents() {}

  /** Evicts what waits behind a gap, up to the seq of each base among some events. */
  static void evict(Transaction tx, List<Event> events, Instant now) {
    var bases = events.stream().filter(event -> Base.of(event).isPresent()).toList();
    if (!bases.isEmpty()) {
      var waiting =
          SqlUnappliedEvents.waitingOfFlows(
              tx, bases.stream().map(Event::flowId).distinct().toList(), 1);
      bases.stream()
          .filter(base -> waiting.getOrDefault(base.flowId(), 0L) > 0)
          .forEach(base -> evict(tx, base, now));
    }
  }

  private static void evict(Transaction tx, Event base, Instant now) {
    long reached = ProjectionTable.get(tx, base.flowId()).lastSeq();
    long seen = reached;
    for (boolean hasMore = true; hasMore; ) {
      var page =
          SqlUnappliedEvents.toApply(tx, base.flowId(), seen, PAGE).stream()
              .filter(each -> each.header().seq() <= base.seq())
              .toList();
      for (var each : page) {
        var header = each.header();
        if (header.seq() == reached + 1 || header.base().isPresent()) {
          reached = header.seq();
        } else {
          EvictedTable.evict(tx, each.load(tx), BY, now);
        }
        seen = header.seq();
      }
      hasMore = page.size() == PAGE;
    }
  }
}
