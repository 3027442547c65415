package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Skip;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.Replay.Withdrawn;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Records, lists and clears the misses of one subscription in one source, lists its skips, and
 * starts and cancels its replays there.
 */
public final class AccountingStore {
  private final Database database;
  private final Subscription subscription;
  private final long id;
  private final long start;
  private final Function<Transaction, SqlQueueFiller> lock;

  /** Takes the position after which the subscription begins, and the way to lock its queue. */
  AccountingStore(
      Database database,
      Subscription subscription,
      long start,
      Function<Transaction, SqlQueueFiller> lock) {
    this.database = database;
    this.subscription = subscription;
    this.id = subscription.id();
    this.start = start;
    this.lock = lock;
  }

  /** Records a miss that was found outside the queue. */
  public void add(Miss miss) {
    database.writeReadCommitted(tx -> lock.apply(tx).miss(List.of(miss)));
  }

  /** Whether a flow has failed at an event whose kind the SQL subscription no longer has. */
  boolean hasOrphans() {
    return SubscriptionEventTable.SqlOrphans.exist(database, subscription);
  }

  /**
   * Moves some of those events from the queue to the misses, and returns whether there were any.
   */
  boolean missOrphans() {
    return database.writeReadCommitted(tx -> lock.apply(tx).missOrphans());
  }

  public List<Miss.Incident> incidents() {
    return database.read(view -> MissTable.incidents(view, id));
  }

  /** Counts the skipped events of one flow or of all. */
  public long skipped(Optional<FlowId> flow) {
    return database.read(view -> new SkipTable(subscription).count(view, flow));
  }

  /** The latest skips before a position. */
  public List<Skip> skips(long before, int limit) {
    return database.read(view -> new SkipTable(subscription).list(view, before, limit));
  }

  /** The latest skips in one flow. */
  public List<Skip> skips(FlowId flow, int limit) {
    return database.read(view -> new SkipTable(subscription).list(view, flow, limit));
  }

  /** Clears the misses that were recorded by a time, in short transactions. */
  public void acknowledge(Instant upTo) {
    boolean mayBeOfAKind =
        incidents().stream()
            .map(Miss.Incident::cause)
            .anyMatch(Set.of(Miss.Cause.KIND_ABSENT, Miss.Cause.DELETED_AT_CONSUMER)::contains);
    for (boolean hasMore = true; hasMore; ) {
      hasMore =
          database.writeReadCommitted(tx -> {
            SubscriptionFeedTable.lockIfPresent(tx, id);
            if (mayBeOfAKind) {
              SubscriptionFeedTable.setAcknowledgedTo(tx, id, upTo);
            }
            // What a backfill is about to queue is no miss.
            long limit =
                ReplayTable.backfillStart(tx, id)
                    .map(at -> at.toEpochMilli() - 1)
                    .orElse(Long.MAX_VALUE);
            return MissTable.acknowledgeSome(tx, id, Math.min(upTo.toEpochMilli(), limit));
          });
    }
  }

  /** Counts one page of a replay, and more until a {@link System#nanoTime}. */
  public Replay.Plan plan(Replay replay, long deadline) {
    return database.read(view -> events(view).plan(replay, deadline));
  }

  /** Whether resent events are waiting. */
  public boolean hasResent() {
    return database.read(view -> SqlReplayPage.hasResent(view, id));
  }

  public boolean isReplaying() {
    return database.read(view -> ReplayTable.find(view, id).isPresent());
  }

  /** Stores a replay for the subscription's runner. Returns false if another is still queueing. */
  public boolean start(Replay replay, Replay.Plan plan) {
    return database.writeReadCommitted(tx -> {
      var queue = lock.apply(tx);
      tx.lock("deletion");
      SubscriptionFeedTable.setHasWork(tx, id, true);
      var events = events(tx);
      return queue
          .replayPage()
          .store(events.start(replay, plan.isComplete() ? plan.events() : events.stored()));
    });
  }

  /** What {@link #stopReplay} and {@link #withdraw} would do. */
  public Withdrawn replayed() {
    return database.read(view -> SqlReplayPage.count(view, id));
  }

  /** Ends the queueing of a replay, if one is stored. */
  public Withdrawn stopReplay() {
    return database.writeReadCommitted(tx -> lock.apply(tx).replayPage().stop());
  }

  /**
   * Takes the events that replays have added out of the queue: one page, and more until a {@link
   * System#nanoTime}. A replay that starts meanwhile ends this.
   */
  public Withdrawn withdraw(long deadline) {
    record Page(List<String> flows, Withdrawn done) {}
    var total = Withdrawn.NOTHING;
    var last = "";
    do {
      var before = last;
      var page =
          database.writeReadCommitted(tx -> {
            var rows = lock.apply(tx).replayPage();
            List<String> flows =
                ReplayTable.find(tx, id).isEmpty() ? rows.replayedFlows(before) : List.of();
            return new Page(flows, flows.isEmpty() ? Withdrawn.NOTHING : rows.withdraw(flows));
          });
      if (page.flows.isEmpty()) {
        return total;
      }
      total = total.plus(page.done);
      last = page.flows.getLast();
    } while (System.nanoTime() - deadline < 0);
    return total.plus(Withdrawn.UNFINISHED);
  }

  private SqlReplayEvents events(Snapshot view) {
    return new SqlReplayEvents(view, subscription, SubscriptionFeedTable.position(view, id, start));
  }
}
