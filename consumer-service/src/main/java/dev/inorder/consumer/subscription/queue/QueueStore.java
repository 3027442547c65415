package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.continuity.LostSubscriptionStore;
import dev.inorder.consumer.continuity.QueueRule;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.SqlBackfills;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.SqlQueueFiller.Filled;
import dev.inorder.consumer.subscription.queue.SubscriptionEventTable.SqlFutureFailures;
import dev.inorder.consumer.subscription.queue.SubscriptionFeedTable.ReadPosition;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Queues one source's applied events for each subscription, and records which are handled. Senders
 * read the queue here, and workers through the SQL function {@code take}.
 */
public final class QueueStore {
  private static final String LAST_EFFECT = "SELECT coalesce(max(position), 0) FROM effect";

  private final SqlQueuedEvents events = new SqlQueuedEvents();
  private final Database database;
  private final OriginStore origin;
  private final InstantSource clock;
  private final String identity;
  private final Consumer<Subscription> queued;
  private final QueueRule continuity;

  /**
   * Opens the queues.
   *
   * @param queued told when {@link #advance} has committed new events for a subscription
   */
  public QueueStore(
      Database database, OriginStore origin, InstantSource clock, Consumer<Subscription> queued) {
    this.queued = queued;
    this.database = database;
    this.origin = origin;
    this.clock = clock;
    this.identity = database.identity();
    this.continuity = new QueueRule(database.incarnations());
  }

  /** The identity of the source's database. */
  public String identity() {
    return identity;
  }

  public Optional<SourceId> source() {
    return origin.source();
  }

  /** The source's name, or its ID if it has none. */
  public Optional<String> label() {
    return database.read(SourceTable::label);
  }

  /** The position of the last effect. */
  public long position() {
    return database.read(view -> view.find(LAST_EFFECT, row -> row.integer(1))).orElseThrow();
  }

  /**
   * Records a sender's attempts, then queues the next page of applied events.
   *
   * @param stored reads the subscription's definition, unless it was deleted. It is called after
   *     the page's events were applied, so it has every change that was confirmed before them.
   */
  public QueueProgress advance(
      Subscription subscription,
      List<Attempt> attempts,
      Supplier<Optional<Definition>> stored,
      Sources sources) {
    long id = subscription.id();
    var seen = SubscriptionFeedTable.peek(database, id);
    boolean isCaughtUp =
        seen.filter(feed -> feed.isCaughtUp(subscription.definition())).isPresent();
    if (attempts.isEmpty() && isCaughtUp && isCaughtUp(seen.orElseThrow(), subscription)) {
      return QueueProgress.CAUGHT_UP;
    }
    long end = seen.map(ReadPosition::end).orElseGet(this::position);
    var definition = isCaughtUp ? Optional.<Definition>empty() : stored.get();
    if (seen.filter(feed -> !feed.kinds().isEmpty()).isEmpty()) {
      // A subscription that is new to this source may be one that a restore has lost, whose
      // unhandled events must count as missed. Each source looks in its own database, and the first
      // source also in all others.
      if (equals(sources.queues().getFirst())) {
        sources.each(sources.queues(), sources::recordLost);
      } else {
        sources.recordLost(this);
      }
    }
    definition.ifPresent(current -> noteKinds(subscription, seen, current, sources));
    var filled =
        database.writeReadCommitted(tx -> {
          tx.reusePlans();
          var feed = lock(tx, subscription);
          SqlAttempts.record(tx, id, attempts);
          return switch (continuity.check(feed.stamp())) {
            case RESTORED -> new Filled(QueueProgress.RESTORED, false);
            case UNCHANGED ->
                definition
                    .map(current -> filler(tx, subscription, feed).fill(current, end))
                    .orElse(new Filled(QueueProgress.CAUGHT_UP, false));
          };
        });
    if (filled.hasNews()) {
      queued.accept(subscription);
    }
    return filled.left();
  }

  /**
   * Records a change of the kinds, unless another replica has done so since the row was seen. That
   * one may have a newer definition.
   */
  private void noteKinds(
      Subscription subscription,
      Optional<ReadPosition> seen,
      Definition definition,
      Sources sources) {
    if (seen.filter(feed -> feed.hasKindsOf(definition)).isPresent()) {
      return;
    }
    // They are stored with the kinds, so they are at least as new as the definition.
    var backfills =
        sources
            .queues()
            .getFirst()
            .database
            .read(view -> SqlBackfills.find(view, subscription.id()));
    write(tx -> {
      var feed = lock(tx, subscription);
      if (feed.kinds().equals(seen.map(ReadPosition::kinds).orElse(""))) {
        filler(tx, subscription, feed).changeKinds(definition, backfills.in(identity));
      }
    });
  }

  /** The stored events of some kinds, without those of the kinds that a subscription has had. */
  public StoredEvents storedEvents(List<String> kinds, Optional<Subscription> old) {
    return database.read(view -> SqlStoredEvents.find(view, identity, kinds, old));
  }

  /** Whether a subscription has handled any of the stored events of some kinds. */
  public boolean hasHandled(Subscription subscription, StoredEvents events, List<String> kinds) {
    return database.read(view -> SqlStoredEvents.areHandled(view, events, subscription, kinds));
  }

  public AccountingStore accounting(Subscription subscription) {
    return new AccountingStore(
        database,
        subscription,
        start(subscription),
        tx -> filler(tx, subscription, lock(tx, subscription)));
  }

  /**
   * Queues the effects that a PostgreSQL transaction has just written, for each subscription that
   * has caught up. Asking for the result after the commit costs no round trip.
   */
  public Supplier<List<CaughtUp>> follow(
      Transaction tx, SubscriptionStore.Listed listed, List<Effect> effects) {
    var results =
        listed.subscriptions().stream()
            .map(
                each -> SubscriptionFeedTable.follow(tx, each, listed, continuity.stamp(), effects))
            .toList();
    return () -> results.stream().flatMap(result -> result.get().stream()).toList();
  }

  /**
   * Makes {@link #advance} report a restore, because the producer is about to resend lost events.
   */
  public void beginRefill(Subscription subscription) {
    setStamp(subscription, QueueRule.REFILLING);
  }

  public void acceptRestore(Subscription subscription) {
    setStamp(subscription, continuity.stamp());
  }

  /** Reads runs: for each of some flows, its next events in order. */
  public List<List<QueuedEvent>> next(Subscription subscription, Wanted wanted) {
    return database.poll(
        view -> events.next(view, subscription.id(), wanted, clock.instant()),
        found -> !found.isEmpty());
  }

  /** Whether nothing is left to queue or to handle. It is a cheap hint, for polling. */
  public boolean isIdle(Subscription subscription) {
    return SubscriptionFeedTable.peekIfEmpty(database, subscription.id())
        .filter(feed -> isCaughtUp(feed, subscription))
        .isPresent();
  }

  /** Whether no event is queued. */
  public boolean isEmpty(Subscription subscription) {
    return database.read(view -> SubscriptionEventTable.isEmpty(view, subscription.id()));
  }

  /** Counts an attempt for events that a SQL worker took and rolled back. */
  public void countRollbacks(Subscription subscription) {
    write(tx -> SubscriptionEventTable.countRollbacks(tx, subscription.id()));
  }

  /** Ends the backoffs that began before a backward step of the clock. */
  public void endFutureBackoffs(Subscription subscription) {
    new SqlFutureFailures(database, clock).makeDue(subscription);
  }

  public Backlog backlog(Subscription subscription) {
    return database.read(view -> backlogs(view, subscription).ofAll());
  }

  /** The backlog of one flow, and the last of its events that was handled. */
  public Backlog.OfFlow backlog(Subscription subscription, FlowId flow) {
    return database.read(view -> backlogs(view, subscription).of(flow));
  }

  /** The events whose handlers are running in workers, of one flow or of all. */
  public List<RunningEvent> running(Subscription subscription, Optional<FlowId> flow) {
    return subscription.definition().destination().isPresent()
        ? List.of()
        : database.read(view -> SqlRunningEvents.list(view, subscription.id(), flow));
  }

  public FailureStore failures(Subscription subscription) {
    return new FailureStore(
        database, subscription, start(subscription), clock, tx -> lock(tx, subscription));
  }

  /** Makes every failed event ready, as if it had never been tried. */
  public void forgetFailures(Subscription subscription) {
    write(tx -> {
      SubscriptionFeedTable.lockIfPresent(tx, subscription.id());
      SubscriptionEventTable.forgetFailures(tx, subscription.id());
    });
  }

  /** The IDs of the subscriptions that have rows here. */
  public List<Long> subscriptionIds() {
    return database.read(SubscriptionFeedTable::ids);
  }

  LostSubscriptionStore lostFrom(QueueStore first) {
    return new LostSubscriptionStore(
        first.database, database, clock.instant(), KindHistoryTable::rollBackTo);
  }

  /**
   * Deletes some rows of a deleted subscription. Returns false if a worker holds all that are left.
   */
  public boolean purge(long id) {
    return database.writeReadCommitted(tx -> {
      SubscriptionFeedTable.lockIfPresent(tx, id);
      if (!SubscriptionEventTable.isEmpty(tx, id)) {
        return SubscriptionEventTable.purgeEvents(tx, id);
      }
      if (!SubscriptionEventTable.purgeCursors(tx, id) && !MissTable.purgeSome(tx, id)) {
        KindHistoryTable.delete(tx, id);
        ReplayTable.delete(tx, id);
        SubscriptionFeedTable.delete(tx, id);
      }
      return true;
    });
  }

  private void setStamp(Subscription subscription, String value) {
    write(tx -> {
      lock(tx, subscription);
      SubscriptionFeedTable.setStamp(tx, subscription.id(), value);
    });
  }

  private void write(Consumer<Transaction> work) {
    database.writeReadCommitted(tx -> {
      work.accept(tx);
      return true;
    });
  }

  private ReadPosition lock(Transaction tx, Subscription subscription) {
    return SubscriptionFeedTable.lock(
        tx, subscription.id(), start(subscription), continuity.stamp());
  }

  private SqlQueueFiller filler(Transaction tx, Subscription subscription, ReadPosition feed) {
    return new SqlQueueFiller(tx, subscription, feed, start(subscription), clock.instant());
  }

  private boolean isCaughtUp(ReadPosition feed, Subscription subscription) {
    return feed.isCaughtUp(subscription.definition()) && feed.stamp().equals(continuity.stamp());
  }

  private SqlBacklogs backlogs(Snapshot view, Subscription subscription) {
    return new SqlBacklogs(view, subscription, start(subscription));
  }

  /** A source that was added later starts at its first event. */
  private long start(Subscription subscription) {
    return subscription.starts().getOrDefault(identity, 0L);
  }

  /** A subscription for which nothing is left to queue, and whether it has got new events. */
  public record CaughtUp(Subscription subscription, boolean hasNews) {}

  /** Which of the flows' next events to read. */
  public enum Selection {
    OLDEST,
    NEWEST,
    /** Those that have failed and whose backoff has ended. */
    RETRIES
  }

  /**
   * A bounded request for next events.
   *
   * @param busy flows to leave out
   * @param limit on the events of all flows
   * @param runLength the limit on the events of one flow
   * @param bytes the budget for large events; the one that exceeds it is the last of them
   */
  public record Wanted(
      Selection selection, Collection<FlowId> busy, int limit, int runLength, long bytes) {}
}
