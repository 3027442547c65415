package dev.inorder.consumer.subscription.queue;

import static java.util.function.Predicate.not;

import dev.inorder.consumer.continuity.SqlSubscriptionPast;
import dev.inorder.consumer.store.DeletedKindTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.SubscriptionFeedTable.ReadPosition;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Excused;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Missed;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Passing;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Queued;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Verdict;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Does the next page of work for one subscription's queue. It first records the misses of a kind
 * that was removed and added again, then continues a replay, and only then moves past new events.
 *
 * @param feed the subscription's row, which the transaction has locked
 * @param start the position after which the subscription begins
 */
record SqlQueueFiller(
    Transaction tx, Subscription subscription, ReadPosition feed, long start, Instant now) {
  /** What is left to do, and whether the queue has got events. */
  record Filled(QueueProgress left, boolean hasNews) {}

  /**
   * Adds a change of the kinds to their history. The stored events of a new kind are recorded as
   * missed, and a replay then queues them. Such a change waits while another replay is queueing.
   *
   * @param backfills for some kinds, the position after which they get the stored events
   */
  void changeKinds(Definition definition, Map<String, Long> backfills) {
    var stored = KindHistoryTable.find(tx, subscription.id());
    var kinds = definition.kinds();
    var history =
        stored.ever().isEmpty()
            ? firstHistory(kinds.stream().filter(not(backfills::containsKey)).toList())
            : stored;
    var backfilled =
        kinds.stream()
            .filter(
                kind -> backfills.containsKey(kind) && !KindPatterns.covers(history.ever(), kind))
            .toList();
    if (backfilled.stream().anyMatch(kind -> backfills.getOrDefault(kind, 0L) < feed.position())
        && !ReplayTable.add(
            tx,
            subscription.id(),
            new SqlReplayEvents(tx, subscription, feed.position())
                .start(Replay.backfill(backfilled), 0),
            now)) {
      return;
    }
    var past = past();
    boolean hasReturned = past.adopt(definition.name());
    var restored = past.hadKindsAfter(SubscriptionFeedTable.acknowledgedTo(tx, subscription.id()));
    var changed =
        history.changedTo(
            kinds,
            feed.position(),
            feed.end(),
            kind ->
                backfilled.contains(kind) ? Optional.ofNullable(backfills.get(kind)) : restored);
    KindHistoryTable.put(
        tx,
        subscription.id(),
        hasReturned ? past.existedAfter().map(changed::rolledBackTo).orElse(changed) : changed);
    new SkipTable(subscription).keepOverRename(tx);
    SubscriptionFeedTable.setKinds(
        tx,
        subscription.id(),
        definition,
        subscription.isTemporary() ? "" : definition.name(),
        now);
    past.recordChange();
  }

  private KindHistory firstHistory(List<String> kinds) {
    return past()
        .existedAfter()
        .map(position ->
            KindHistory.since(Math.min(start, feed.end()), kinds).rolledBackTo(position))
        .filter(history -> !history.absences().isEmpty())
        .orElseGet(() ->
            KindHistory.since(
                past().isCertainlyNew() ? 0 : Math.min(start, feed.position()), kinds));
  }

  /** Works on the effects up to a position, which were applied before the definition was read. */
  Filled fill(Definition definition, long seenEnd) {
    // A failover may have lost effects since the end was read.
    long end = Math.min(seenEnd, feed.end());
    if (feed.isPlain(definition)) {
      return next(ignored -> definition.kinds(), end);
    }
    var history = KindHistoryTable.find(tx, subscription.id());
    var replay = ReplayTable.find(tx, subscription.id());
    if (!history.absences().isEmpty()) {
      recordAbsence(history, replay.map(job -> job.replay().backfilled()).orElse(List.of()));
      return new Filled(QueueProgress.BEHIND, false);
    }
    if (replay.isPresent()) {
      // Handlers tell replays apart by their time, so every page of one must have the same.
      return new SqlReplayPage(tx, subscription, replay.get().startedAt().orElse(now))
          .queue(replay.get(), feed.position());
    }
    if (!feed.hasKindsOf(definition)) {
      // The change has waited for a replay, or another replica has recorded other kinds meanwhile.
      return new Filled(QueueProgress.BEHIND, false);
    }
    if (!history.hasRemovedKindAfter(feed.position())) {
      SubscriptionFeedTable.setHasWork(tx, subscription.id(), false);
    }
    return next(history::at, end);
  }

  SqlReplayPage replayPage() {
    return new SqlReplayPage(tx, subscription, now);
  }

  /**
   * Records as missed the events of a removed kind that keep a flow failing, because no worker will
   * ever handle them. It does nothing if this replica's kinds are not those of the queue, because
   * either may be outdated.
   */
  boolean missOrphans() {
    return feed.hasKindsOf(subscription.definition())
        && miss(SubscriptionEventTable.SqlOrphans.remove(tx, subscription));
  }

  /** Records misses, and returns whether there are any. */
  boolean miss(List<Miss> misses) {
    MissTable.add(tx, subscription, misses, now);
    return !misses.isEmpty();
  }

  private Filled next(LongFunction<List<String>> kindsAt, long end) {
    var page = SqlEffectPage.read(tx, feed.position(), end, start);
    int queued =
        account(
            page,
            each -> SubscriptionGate.decide(each, kindsAt.apply(each.position()), createdAt(each)));
    if (page.last() > feed.position()) {
      SubscriptionFeedTable.move(tx, subscription.id(), page.last(), queued);
    }
    return new Filled(
        page.last() < end ? QueueProgress.BEHIND : QueueProgress.CAUGHT_UP, queued > 0);
  }

  private void recordAbsence(KindHistory history, List<String> backfilled) {
    tx.lock("deletion");
    var absence = history.absences().getFirst();
    var page = SqlEffectPage.read(tx, absence.after(), absence.last(), 0);
    boolean isNew = backfilled.contains(absence.kind());
    // Earlier releases did not note what they deleted, and a kind that returns may have lost that.
    var deleted = isNew ? DeletedKindTable.all(tx) : List.of("*");
    account(
        page,
        each ->
            SubscriptionGate.reconsider(
                each,
                absence.kind(),
                deleted,
                history.excusedAt(each.position(), absence, backfilled),
                position -> isNew && position <= start ? List.of() : history.at(position),
                // A new kind never wanted a flow that is erased already.
                isNew ? now : createdAt(each)));
    KindHistoryTable.put(tx, subscription.id(), history.recordedTo(page.last()));
  }

  /** Writes the verdict on everything in a page, and returns how many events were queued. */
  private int account(SqlEffectPage page, Function<Passing, Verdict> gate) {
    List<AppliedEvent> queued = new ArrayList<>();
    List<Miss> missed = new ArrayList<>();
    for (var passing : page.items()) {
      switch (gate.apply(passing)) {
        case Queued(var event) -> queued.add(event);
        case Missed(var miss) -> missed.add(miss);
        case Excused ignored -> {}
      }
    }
    SubscriptionEventTable.add(tx, subscription.id(), queued);
    miss(missed);
    return queued.size();
  }

  private SqlSubscriptionPast past() {
    return new SqlSubscriptionPast(tx, subscription, now);
  }

  /** Events that were erased before this time were never wanted, and so are not missed. */
  private Instant createdAt(Passing passing) {
    return passing instanceof SubscriptionGate.Gone gone
            && gone.erasedAt().isPresent()
            && past().existedAfter().filter(position -> position < gone.position()).isPresent()
        ? Instant.EPOCH
        : Elapsed.epochIfInFuture(subscription.createdAt(), now);
  }
}
