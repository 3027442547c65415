package dev.inorder.consumer.inbox;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.continuity.SqlDelivery;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.InboxEntry.Filter;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.UnknownSource;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.store.EvictedTable;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.store.SqlInboxPages;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.ToLongBiFunction;

/**
 * Accepts events: it stores those that {@link ReceiveRule} finds new, in one transaction and in
 * whatever order they arrive.
 *
 * @param countWaiting counts the unapplied events before a batch of some size
 * @param insert writes the accepted events
 */
public record SqlInbox(
    Database database,
    InboxLimits limits,
    InstantSource clock,
    ToLongBiFunction<Transaction, Integer> countWaiting,
    BiConsumer<Transaction, List<InboxEntry>> insert)
    implements Inbox {

  public static SqlInbox onSqlite(Database database, InboxLimits limits, InstantSource clock) {
    return new SqlInbox(
        database,
        limits,
        clock,
        (tx, ignored) -> SqlUnappliedEvents.waiting(tx),
        EvictedTable::keepAfterEvicted);
  }

  public static SqlInbox onPostgres(Database database, InboxLimits limits, InstantSource clock) {
    return new SqlInbox(
        database, limits, clock, new SqlWaitingEvents(limits)::count, InboxTable::keep);
  }

  @Override
  public List<ReceiveOutcome> receive(
      List<Event> events, Map<EventId, EventContext> contexts, Provenance from) {
    return database.write(tx -> receive(tx, events, contexts, from, /* isInOrder= */ false));
  }

  /**
   * Receives in the caller's transaction. Once an event is rejected, so are the later ones of its
   * flow, because the reader will fetch them again from that seq.
   */
  public List<ReceiveOutcome> receiveInOrder(
      Transaction tx, List<Event> events, Map<EventId, EventContext> contexts, Provenance from) {
    return receive(tx, events, contexts, from, /* isInOrder= */ true);
  }

  private List<ReceiveOutcome> receive(
      Transaction tx,
      List<Event> events,
      Map<EventId, EventContext> contexts,
      Provenance from,
      boolean isInOrder) {
    tx.reusePlans();
    boolean isSourceKnown = SourceTable.require(tx, from.source());
    var delivery =
        switch (SqlDelivery.check(tx, from)) {
          case SqlDelivery.Superseded(var why) -> throw new UnknownSource(why);
          case SqlDelivery.Current current -> current;
        };
    var now = clock.instant();
    SqlUnreachableEvents.evict(tx, events, now);
    var batch = new SqlReceiveBatch(tx, events);
    List<ReceiveOutcome> outcomes = new ArrayList<>();
    Set<FlowId> stopped = new HashSet<>();
    long waiting = countWaiting.applyAsLong(tx, events.size());
    for (var event : events) {
      var context = contexts.getOrDefault(event.eventId(), EventContext.UNKNOWN);
      var outcome =
          stopped.contains(event.flowId())
              ? new ReceiveOutcome.InboxFull(event.eventId())
              : batch.decide(
                  event,
                  capacity(tx, batch, event.flowId(), waiting),
                  () -> delivery.isSeqReused(event, context));
      if (outcome instanceof Accepted) {
        batch.add(InboxEntry.pending(event, context, now));
        waiting++;
      } else if (isInOrder && !outcome.isStored()) {
        stopped.add(event.flowId());
      }
      outcomes.add(outcome);
    }
    delivery.recordDoubts(now);
    insert.accept(tx, batch.added());
    from.voided().forEach((event, by) -> markVoided(tx, event, by, now));
    if (!isSourceKnown) {
      if (outcomes.stream().noneMatch(ReceiveOutcome::isStored)) {
        // The inbox stays without a source. If it kept this sender's position, a later producer
        // would take it for its own, and stop as restored.
        return outcomes;
      }
      from.source().ifPresent(source -> OriginStore.settle(tx, source, now));
    }
    delivery.finish();
    return outcomes;
  }

  @Override
  public Optional<InboxEntry> find(EventId event) {
    return database.read(view ->
        InboxTable.find(view, event)
            .map(entry -> OperatorActionTable.withVoids(view, List.of(entry)).getFirst()));
  }

  @Override
  public List<InboxEntry> listBySeq(FlowId flow, long afterSeq, int limit) {
    return database.read(view ->
        OperatorActionTable.withVoids(view, SqlInboxPages.listBySeq(view, flow, afterSeq, limit)));
  }

  @Override
  public List<InboxEntry> list(Filter filter, long after, int limit) {
    return database.read(view ->
        OperatorActionTable.withVoids(view, SqlInboxPages.list(view, filter, after, limit)));
  }

  @Override
  public List<FlowId> flowsToApply(Optional<FlowId> after, int limit) {
    return database.read(view -> SqlUnappliedEvents.flowsToApply(view, after, limit));
  }

  private static void markVoided(Transaction tx, Event event, Signature by, Instant now) {
    var stored =
        InboxTable.find(tx, event.eventId()).filter(entry -> entry.body().equals(event.body()));
    if (stored.isPresent() && InboxTable.markVoided(tx, event.eventId())) {
      OperatorActionTable.addOnEvent(tx, OperatorAction.What.VOID, stored.get(), by, now);
    }
  }

  private InboxCapacity capacity(Transaction tx, SqlReceiveBatch batch, FlowId flow, long waiting) {
    return new InboxCapacity(
        limits,
        waiting,
        () -> batch.waiting(flow, limits.flow()),
        () -> ProjectionTable.get(tx, flow));
  }

  /**
   * How many events of a shared inbox are not yet applied. Counting reads dead rows too, so a
   * recent count plus what this process has accepted since will do, unless the limits are small.
   */
  static final class SqlWaitingEvents {
    private static final int MANY = 10_000;
    private static final long TRUSTED = TimeUnit.SECONDS.toNanos(1);

    /** A slow count is trusted this many times as long as it took. */
    private static final int REST = 20;

    private final boolean isAlwaysCounted;
    private final AtomicLong added = new AtomicLong();
    private volatile Count last = new Count(0, System.nanoTime());

    private record Count(long events, long trustedUntil) {}

    SqlWaitingEvents(InboxLimits limits) {
      this.isAlwaysCounted = limits.inbox() <= 2 * MANY || limits.flow() < MANY;
    }

    /** Reserves nothing: replicas together may exceed the limits by a second's events. */
    long count(Snapshot view, int incoming) {
      long now = System.nanoTime();
      long before = added.getAndAdd(incoming);
      if (isAlwaysCounted || before >= MANY || now - last.trustedUntil >= 0) {
        added.set(incoming);
        long events = SqlUnappliedEvents.waiting(view);
        last = new Count(events, now + Math.max(TRUSTED, REST * (System.nanoTime() - now)));
        return events;
      }
      return last.events + before;
    }
  }

  /**
   * Makes way for a base. An event behind a gap can never be applied once the producer has deleted
   * the missing ones.
   */
  static final class SqlUnreachableEvents {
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
}
