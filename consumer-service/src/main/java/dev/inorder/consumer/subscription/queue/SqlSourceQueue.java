package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.apply.Effect;
import dev.inorder.consumer.inbox.Step;
import dev.inorder.consumer.recovery.OperatorActionTable;
import dev.inorder.consumer.recovery.OperatorActions.What;
import dev.inorder.consumer.source.Origin;
import dev.inorder.consumer.subscription.Definition;
import dev.inorder.consumer.subscription.Subscription;
import dev.inorder.consumer.subscription.queue.Backlog.Failure;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The subscriptions' queues in one source's database. */
public final class SqlSourceQueue implements SourceQueue {
  private static final String LAST_EFFECT = "SELECT coalesce(max(position), 0) FROM effect";

  /** In place of an incarnation, so that it differs from every real one. */
  private static final String REFILLING = "refilling";

  private final SqlQueuedEvents events = new SqlQueuedEvents();
  private final Database database;
  private final Origin origin;
  private final InstantSource clock;
  private final String identity;
  private final Consumer<Subscription> queued;
  private final Supplier<String> incarnation;

  /**
   * Opens the queues.
   *
   * @param queued told when {@link #advance} has committed new events for a subscription
   */
  public SqlSourceQueue(
      Database database, Origin origin, InstantSource clock, Consumer<Subscription> queued) {
    this.queued = queued;
    this.database = database;
    this.origin = origin;
    this.clock = clock;
    this.identity = database.identity();
    this.incarnation = database.incarnations();
  }

  @Override
  public String identity() {
    return identity;
  }

  @Override
  public Optional<SourceId> source() {
    return origin.source();
  }

  @Override
  public long position() {
    return database.read(view -> view.find(LAST_EFFECT, row -> row.integer(1))).orElseThrow();
  }

  @Override
  public Feed advance(
      Subscription subscription, List<Attempt> attempts, Supplier<Optional<Definition>> stored) {
    long id = subscription.id();
    var seen = SubscriptionFeedTable.peek(database, id);
    boolean isCaughtUp = seen.filter(feed -> feed.position() >= feed.end()).isPresent();
    if (attempts.isEmpty() && isCaughtUp && !isRewound(seen.orElseThrow())) {
      return Feed.CAUGHT_UP;
    }
    long end = seen.map(SubscriptionFeedTable.Feed::end).orElseGet(this::position);
    var definition = isCaughtUp ? Optional.<Definition>empty() : stored.get();
    record Advanced(Feed feed, int added) {}
    var advanced =
        database.writeReadCommitted(tx -> {
          tx.reusePlans();
          var feed = lock(tx, subscription);
          SubscriptionEventTable.record(tx, id, attempts);
          if (isRewound(feed) || definition.isEmpty()) {
            return new Advanced(isRewound(feed) ? Feed.REWOUND : Feed.CAUGHT_UP, 0);
          }
          var page = SubscriptionFeedTable.next(tx, id, feed.position(), end);
          var wanted =
              page.stream()
                  .filter(each -> each.kind().filter(definition.get()::matches).isPresent())
                  .toList();
          SubscriptionEventTable.add(tx, id, wanted);
          return new Advanced(
              SubscriptionFeedTable.isFull(page) ? Feed.BEHIND : Feed.CAUGHT_UP, wanted.size());
        });
    if (advanced.added > 0) {
      queued.accept(subscription);
    }
    return advanced.feed;
  }

  /**
   * Queues the effects that a PostgreSQL transaction has just written, for each subscription that
   * has caught up. Asking for the result after the commit costs no round trip.
   */
  public Supplier<List<CaughtUp>> follow(
      Transaction tx, List<Subscription> subscriptions, List<Effect> effects) {
    var results =
        subscriptions.stream()
            .map(each -> SubscriptionFeedTable.follow(tx, each, incarnation.get(), effects))
            .toList();
    return () -> results.stream().flatMap(result -> result.get().stream()).toList();
  }

  @Override
  public void markRewound(Subscription subscription) {
    setIncarnation(subscription, REFILLING);
  }

  @Override
  public void acceptRewind(Subscription subscription) {
    setIncarnation(subscription, incarnation.get());
  }

  @Override
  public List<QueuedEvent> next(Subscription subscription, Wanted wanted) {
    return database.poll(
        view -> events.next(view, subscription.id(), wanted, clock.instant()),
        found -> !found.isEmpty());
  }

  @Override
  public boolean isIdle(Subscription subscription) {
    return SubscriptionFeedTable.peekIfEmpty(database, subscription.id())
        .filter(feed -> feed.position() >= feed.end() && !isRewound(feed))
        .isPresent();
  }

  @Override
  public boolean isEmpty(Subscription subscription) {
    return database.read(view -> SubscriptionEventTable.isEmpty(view, subscription.id()));
  }

  @Override
  public void countRollbacks(Subscription subscription) {
    write(tx -> SubscriptionEventTable.countRollbacks(tx, subscription.id()));
  }

  @Override
  public void endFutureBackoffs(Subscription subscription) {
    new SqlFutureFailures(database, clock).makeDue(subscription);
  }

  @Override
  public Backlog backlog(Subscription subscription) {
    return database.read(view -> backlogs(view, subscription).ofAll());
  }

  @Override
  public Backlog.OfFlow backlog(Subscription subscription, FlowId flow) {
    return database.read(view -> backlogs(view, subscription).of(flow));
  }

  @Override
  public List<Failure> failing(Subscription subscription, Optional<FlowId> after, int limit) {
    return database.read(view -> backlogs(view, subscription).failing(after, limit));
  }

  @Override
  public Optional<Failure> retry(Subscription subscription, Action action) {
    return act(
        subscription,
        action,
        What.RETRY,
        (tx, event) ->
            SubscriptionEventTable.retry(tx, subscription.id(), event.flow(), event.seq()));
  }

  @Override
  public Optional<Failure> skip(Subscription subscription, Action action) {
    return act(
        subscription,
        action,
        What.SKIP,
        (tx, event) -> {
          if (subscription.definition().webhook().isEmpty()) {
            SubscriptionEventTable.lowerBound(tx, subscription.id());
          }
          return SubscriptionEventTable.skip(tx, subscription.id(), event.flow(), event.seq());
        });
  }

  @Override
  public void forgetFailures(Subscription subscription) {
    write(tx -> {
      SubscriptionFeedTable.lockIfPresent(tx, subscription.id());
      SubscriptionEventTable.forgetFailures(tx, subscription.id());
    });
  }

  @Override
  public List<Long> subscriptionIds() {
    return database.read(SubscriptionFeedTable::ids);
  }

  @Override
  public boolean purge(long id) {
    return database.writeReadCommitted(tx -> {
      SubscriptionFeedTable.lockIfPresent(tx, id);
      if (!SubscriptionEventTable.isEmpty(tx, id)) {
        return SubscriptionEventTable.purgeEvents(tx, id);
      }
      if (!SubscriptionEventTable.purgeCursors(tx, id)) {
        SubscriptionFeedTable.delete(tx, id);
      }
      return true;
    });
  }

  private Optional<Failure> act(
      Subscription subscription,
      Action action,
      What what,
      BiPredicate<Transaction, Failure> change) {
    return database.writeReadCommitted(tx -> {
      lock(tx, subscription);
      var failure =
          backlogs(tx, subscription)
              .failure(action.flow())
              .filter(found -> action.seq().orElse(found.seq()) == found.seq());
      if (failure.isEmpty() || action.request().isDryRun()) {
        return failure;
      }
      if (!change.test(tx, failure.get())) {
        return Optional.empty();
      }
      var step = Optional.of(new Step(action.flow(), failure.get().seq()));
      OperatorActionTable.add(
          tx,
          new OperatorActionTable.OnSubscription(
              what, subscription.name(), step, action.request().by()),
          clock.instant());
      return failure;
    });
  }

  private void setIncarnation(Subscription subscription, String value) {
    write(tx -> {
      lock(tx, subscription);
      SubscriptionFeedTable.setIncarnation(tx, subscription.id(), value);
    });
  }

  private void write(Consumer<Transaction> work) {
    database.writeReadCommitted(tx -> {
      work.accept(tx);
      return true;
    });
  }

  private SubscriptionFeedTable.Feed lock(Transaction tx, Subscription subscription) {
    return SubscriptionFeedTable.lock(
        tx, subscription.id(), start(subscription), incarnation.get());
  }

  private boolean isRewound(SubscriptionFeedTable.Feed feed) {
    return !feed.incarnation().equals(incarnation.get());
  }

  private SqlBacklogs backlogs(Snapshot view, Subscription subscription) {
    return new SqlBacklogs(view, subscription, start(subscription));
  }

  /** A source that was added later starts at its first event. */
  private long start(Subscription subscription) {
    return subscription.starts().getOrDefault(identity, 0L);
  }
}
