package dev.inorder.consumer.upstream;

import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.apply.SqlArrivals;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.InboxEntry.EventContext;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.ParkedFlow.Reason;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.Provenance;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.upstream.SqlPageIntake.ChainEndCache.Link;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Signature;
import dev.inorder.storage.Dialect.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Stores one page. Each event either enters the inbox, is there already, or belongs to a flow that
 * is parked at or before it, so the cursor can always move on.
 */
public final class SqlPageIntake {
  private static final int FOLDED_AT_ONCE = 500;

  /** An event with this conflict time conflicts with a deleted one, whatever the clocks said. */
  private static final Instant ALWAYS = Instant.ofEpochMilli(Long.MAX_VALUE);

  private static final Sql START =
      new Sql(
          "INSERT INTO flow_start (flow_id, seq) VALUES (?, ?) ON CONFLICT DO NOTHING",
          "INSERT INTO flow_start (flow_id, seq) SELECT * FROM unnest(?1::text[], ?2::bigint[]) ON CONFLICT DO NOTHING");

  private final Transaction tx;
  private final SqlPageSurvey stored;
  private final ChainEndCache chains;
  private final Definition.From from;
  private final Instant now;
  private final Map<FlowId, Link> links = new HashMap<>();
  private final Map<FlowId, ParkedFlow> stopped = new HashMap<>();
  private final List<List<?>> starts = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private final Map<EventId, EventContext> contexts = new HashMap<>();
  private final Map<EventId, Instant> conflictTimes = new HashMap<>();
  private final Map<Event, Signature> voided = new LinkedHashMap<>();
  private List<ReceiveOutcome> outcomes = List.of();

  private Map<FlowId, Base> bases = Map.of();

  private Optional<Supplier<UpstreamStore.AppliedOnArrival>> applied = Optional.empty();

  SqlPageIntake(
      Transaction tx,
      SqlPageSurvey stored,
      ChainEndCache chains,
      Definition.From from,
      Instant now) {
    this.tx = tx;
    this.stored = stored;
    this.chains = chains;
    this.from = from;
    this.now = now;
  }

  /**
   * Stores a page.
   *
   * @param requested the parked flows that it was fetched for; empty if it is from the feed
   */
  void store(
      List<ParkedFlow> requested,
      Feed.Page page,
      SqlInbox inbox,
      Optional<ApplyOnArrival> shortcut) {
    check(page.entries(), requested.isEmpty());
    // A known conflict stays one, even if a later resume has recommitted the producer's event.
    requested.stream()
        .filter(flow -> flow.reason() == Reason.SEQUENCE_CONFLICT)
        .flatMap(flow -> flow.event().stream())
        .forEach(event -> conflictTimes.put(event, ALWAYS));
    if (!events.isEmpty()) {
      var origin = new Provenance(Optional.empty(), Optional.empty(), voided, conflictTimes);
      var arrivals =
          shortcut.map(each -> each.applier().arrivals(tx, stored.projections, stored.usedKinds));
      // Without the shortcut each seq is looked up, in case a projection is damaged.
      boolean areNew = shortcut.isPresent() && stored.areNew(events);
      outcomes =
          inbox.receiveInOrder(
              tx,
              events,
              contexts,
              origin,
              new SqlInbox.InOrder(
                  areNew,
                  (event, entry) ->
                      arrivals.isPresent()
                          && isPlain(event)
                          && arrivals.get().offer(event, entry)));
      applied = shortcut.map(each -> each.write(tx, arrivals.orElseThrow(), now));
      IntStream.range(0, events.size()).forEach(i -> parkIfRefused(events.get(i), outcomes.get(i)));
    }
    links.keySet().removeAll(stopped.keySet());
    var lastSeqs =
        page.entries().stream().collect(toMap(Feed.Entry::flow, Feed.Entry::seq, Math::max));
    List<FlowId> caughtUp = new ArrayList<>();
    for (var flow :
        requested.stream().filter(each -> page.ends().containsKey(each.flow())).toList()) {
      long next = lastSeqs.getOrDefault(flow.flow(), flow.seq() - 1) + 1;
      if (next <= page.ends().getOrDefault(flow.flow(), 0L)) {
        park(flow.flow(), next, Optional.empty(), Reason.MISSING);
      } else if (flow.reason() == Reason.SEQUENCE_CONFLICT
          && next == flow.seq()
          && page.lag() > 0) {
        // A reread has yet to reach the event, which the feed might then pass off as a duplicate.
        park(flow.flow(), next, flow.event(), flow.reason());
      }
      if (stopped.computeIfPresent(flow.flow(), (ignored, again) -> again.after(flow, now))
          == null) {
        caughtUp.add(flow.flow());
      }
    }
    tx.changeEach(START, starts);
    ParkedTable.put(tx, stopped.values());
    ParkedTable.remove(tx, caughtUp);
  }

  /** A flow that has waiting events or a stall needs the apply loop. */
  private boolean isPlain(Event event) {
    return !stored.unapplied.contains(event.flowId())
        && !stored.stalled.contains(event.flowId())
        && (voided.isEmpty() || !voided.containsKey(event));
  }

  /** Whether no event of the page waits in the inbox or at the producer. */
  boolean isAllApplied(Feed.Page page) {
    return applied
        .filter(done -> done.get().round().applied().size() == page.entries().size())
        .isPresent();
  }

  Map<FlowId, Link> links() {
    return links;
  }

  UpstreamStore.StoredPage kept() {
    var news =
        stopped.values().stream()
            .filter(flow ->
                flow.isStalled() && flow.tries() == (flow.reason() == Reason.MISSING ? 1 : 0));
    return new UpstreamStore.StoredPage(
        outcomes.stream().filter(SqlInbox::isHere).toList(),
        contexts,
        voided.keySet(),
        news.toList(),
        applied.map(Supplier::get));
  }

  private void check(List<Feed.Entry> entries, boolean isFromFeed) {
    var projections = stored.projections;
    var acknowledged = stored.acknowledged;
    var repeated =
        entries.stream()
            .filter(entry -> stored.isApplied(entry.flow(), entry.seq()))
            .map(Feed.Entry::flow)
            .filter(flow -> !acknowledged.containsKey(flow))
            .distinct()
            .toList();
    bases = repeated.isEmpty() ? Map.of() : BaseTable.findAll(tx, repeated);
    for (var entry : entries) {
      var flow = entry.flow();
      long kept = acknowledged.getOrDefault(flow, 0L);
      boolean isIrrelevant =
          entry.isOnlyIfStored()
              && isFromFeed
              && !projections.containsKey(flow)
              && !stored.unapplied.contains(flow);
      if (isIrrelevant
          || (isFromFeed && stored.parked.contains(flow))
          || stopped.containsKey(flow)) {
        continue;
      }
      var link =
          links.computeIfAbsent(
              flow, ignored -> start(projections.getOrDefault(flow, Projection.unknown(flow))));
      link = fold(flow, link, Math.max(entry.seq() - 1, Math.min(entry.seq(), kept)));
      links.put(flow, link);
      if (kept > 0 && entry.seq() <= Math.min(kept, link.seq())) {
        continue;
      }
      // A base in the feed stands for an unknown number of events after the reader's start.
      if (link.seq() == 0
          && entry.seq() > 1
          && isFromFeed
          && from == Definition.From.NOW
          && entry.event().flatMap(Base::of).isEmpty()) {
        starts.add(List.of(flow.value(), entry.seq() - 1));
      }
      check(entry, kept > 0 ? new Link(link.seq(), History.UNKNOWN) : link);
    }
  }

  private void check(Feed.Entry entry, Link link) {
    var flow = entry.flow();
    boolean isBase = entry.event().flatMap(Base::of).isPresent();
    boolean isNext = entry.seq() == link.seq() + 1 || (isBase && entry.seq() > link.seq());
    if (entry.seq() > link.seq() + 1 && !isBase) {
      park(flow, link.seq() + 1, Optional.empty(), Reason.MISSING);
    } else if (entry.event().isEmpty()) {
      // Also where the seq is behind: it may be the part that is damaged.
      park(flow, link.seq() + 1, Optional.empty(), Reason.DAMAGED);
    } else {
      var event = entry.event().get();
      var next = isNext ? link.then(event) : link;
      if (isNext && differ(next.history(), entry.history())) {
        park(flow, event.seq(), Optional.of(event.eventId()), Reason.DIVERGED);
        return;
      }
      links.put(flow, next);
      events.add(event);
      contexts.put(event.eventId(), entry.context());
      entry.conflictsBefore().ifPresent(time -> conflictTimes.put(event.eventId(), time));
      if (differ(historyAt(entry, link), entry.history())) {
        conflictTimes.put(event.eventId(), ALWAYS);
      }
      entry.voided().ifPresent(by -> voided.put(event, by));
    }
  }

  /** Of the histories at seqs that it has passed, the inbox knows the last one and the base's. */
  private History historyAt(Feed.Entry entry, Link last) {
    var base = bases.get(entry.flow());
    if (base != null && base.seq() == entry.seq()) {
      return base.history();
    }
    return last.seq() == entry.seq() ? last.history() : History.UNKNOWN;
  }

  private static boolean differ(History own, History producers) {
    return own.digest().isPresent() && producers.digest().isPresent() && !own.equals(producers);
  }

  private Link start(Projection applied) {
    return chains
        .find(applied.flowId())
        .filter(link -> link.seq() > applied.lastSeq())
        .orElseGet(() -> new Link(applied.lastSeq(), applied.history()));
  }

  /** Continues a history with the flow's unapplied events, up to a seq or a gap. */
  private Link fold(FlowId flow, Link start, long lastSeq) {
    var link = start;
    while (link.seq() < lastSeq) {
      var waiting =
          SqlUnappliedEvents.toApply(
              tx, flow, link.seq(), (int) Math.min(FOLDED_AT_ONCE, lastSeq - link.seq()));
      if (waiting.isEmpty()) {
        return link;
      }
      for (var each : waiting) {
        long seq = each.header().seq();
        if (seq > lastSeq) {
          return link;
        }
        if (seq != link.seq() + 1 && each.header().base().isEmpty()) {
          return link;
        }
        link =
            each.load(tx).intact().map(link::then).orElseGet(() -> new Link(seq, History.UNKNOWN));
      }
    }
    return link;
  }

  private void parkIfRefused(Event event, ReceiveOutcome outcome) {
    Optional<Reason> reason =
        switch (outcome) {
          case ReceiveOutcome.Accepted ignored -> Optional.empty();
          case ReceiveOutcome.Duplicate ignored -> Optional.empty();
          case ReceiveOutcome.IdConflict ignored -> Optional.of(Reason.ID_CONFLICT);
          case ReceiveOutcome.SequenceConflict ignored -> Optional.of(Reason.SEQUENCE_CONFLICT);
          case ReceiveOutcome.InboxFull ignored -> Optional.of(Reason.INBOX_FULL);
          case ReceiveOutcome.InvalidEvent ignored -> Optional.of(Reason.DAMAGED);
        };
    reason.ifPresent(why -> park(event.flowId(), event.seq(), Optional.of(event.eventId()), why));
  }

  /** The lowest seq counts. */
  private void park(FlowId flow, long seq, Optional<EventId> event, Reason reason) {
    stopped.merge(
        flow,
        ParkedFlow.at(flow, seq, event, reason, now),
        (one, other) -> other.seq() < one.seq() ? other : one);
  }

  /**
   * Remembers where recent flows end in the inbox, so that a flow with many unapplied events is not
   * read again for each new one.
   */
  static final class ChainEndCache {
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

  /**
   * Applies and queues a page's events in the transaction that accepts them (decision 0046). The
   * apply loop and the subscriptions' runners do whatever it leaves.
   *
   * @param subscriptions reads those to queue for; none on SQLite
   * @param failures told why a page had to be stored without it
   */
  public record ApplyOnArrival(
      SqlApplier applier,
      QueueStore queue,
      Supplier<SubscriptionStore.Listed> subscriptions,
      Consumer<Throwable> failures) {
    /**
     * A larger page gains little from one commit less, and a conflict would repeat all its work.
     */
    private static final int QUEUED_EVENTS = 100;

    /** For one page, so that its transaction needs no second connection. */
    ApplyOnArrival forPage() {
      var current = subscriptions.get();
      return new ApplyOnArrival(applier, queue, () -> current, failures);
    }

    /** The result is for after the commit. */
    Supplier<UpstreamStore.AppliedOnArrival> write(
        Transaction tx, SqlArrivals arrivals, Instant now) {
      var round = arrivals.write(now);
      var effects = arrivals.effects();
      boolean isQueued = !effects.isEmpty() && effects.size() <= QUEUED_EVENTS;
      Supplier<List<QueueStore.CaughtUp>> caughtUp =
          isQueued ? queue.follow(tx, subscriptions.get(), effects) : List::of;
      return () -> new UpstreamStore.AppliedOnArrival(round, caughtUp.get());
    }
  }
}
