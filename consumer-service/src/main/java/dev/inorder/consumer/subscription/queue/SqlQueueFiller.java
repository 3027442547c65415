package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.store.KindChangeTable;
import dev.inorder.consumer.store.LostSubscriptionTable;
import dev.inorder.consumer.store.RestoredTypeTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.QueueStore.Feed;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Excused;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Missed;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Passing;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Queued;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.Verdict;
import dev.inorder.kit.service.SteadyClock.Elapsed;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Does the next page of work for one subscription's queue. It first records what a returning kind
 * has missed, then continues a replay, and only then moves past new events.
 *
 * @param feed the subscription's row, which the transaction has locked
 * @param start the position after which the subscription begins
 */
record SqlQueueFiller(
    Transaction tx,
    Subscription subscription,
    SubscriptionFeedTable.Feed feed,
    long start,
    Instant now) {
  /** What is left to do, and whether the queue has got events. */
  record Filled(Feed left, boolean hasNews) {}

  /** Adds a change of the kinds to their history, and returns all kinds that it had before. */
  List<String> changeKinds(Definition definition) {
    var history = KindHistoryTable.find(tx, subscription.id());
    var kinds = definition.kinds();
    boolean hasReturned =
        !isCertainlyNew()
            && LostSubscriptionTable.adopt(
                tx, definition.name(), subscription.id(), subscription.createdAt());
    var changed =
        history.ever().isEmpty()
            ? firstHistory(kinds)
            : history.changedTo(
                kinds,
                feed.position(),
                feed.end(),
                RestoredTypeTable.kindLostAfter(
                    tx,
                    subscription.id(),
                    Elapsed.epochIfInFuture(
                        SubscriptionFeedTable.acknowledgedTo(tx, subscription.id())
                            .orElse(subscription.createdAt()),
                        now)));
    KindHistoryTable.put(
        tx,
        subscription.id(),
        hasReturned ? lostAfter().map(changed::rolledBackTo).orElse(changed) : changed);
    new SkipTable(subscription).keepOverRename(tx);
    SubscriptionFeedTable.setKinds(
        tx,
        subscription.id(),
        definition,
        subscription.isTemporary() ? "" : definition.name(),
        now);
    if (!subscription.isTemporary()) {
      KindChangeTable.add(tx, now);
    }
    return history.ever();
  }

  private KindHistory firstHistory(List<String> kinds) {
    return lostAfter()
        .map(position ->
            KindHistory.since(Math.min(start, feed.end()), kinds).rolledBackTo(position))
        .filter(history -> !history.absences().isEmpty())
        .orElseGet(() ->
            KindHistory.since(isCertainlyNew() ? 0 : Math.min(start, feed.position()), kinds));
  }

  /** Works on the effects up to a position, which were applied before the definition was read. */
  Filled fill(Definition definition, long end) {
    if (feed.isPlain(definition)) {
      return next(ignored -> definition.kinds(), end);
    }
    var history = KindHistoryTable.find(tx, subscription.id());
    if (!history.absences().isEmpty()) {
      recordAbsence(history);
      return new Filled(Feed.BEHIND, false);
    }
    var replay = ReplayTable.find(tx, subscription.id());
    if (replay.isPresent()) {
      // Readers tell replays apart by their time, so a page that a restore repeats must keep it.
      return new SqlReplayPage(tx, subscription, replay.get().startedAt().orElse(now))
          .queue(replay.get(), feed.position());
    }
    if (!history.hasRemovedKindAfter(feed.position())) {
      SubscriptionFeedTable.setHasWork(tx, subscription.id(), false);
    }
    return next(history::at, end);
  }

  SqlReplayPage replayPage() {
    return new SqlReplayPage(tx, subscription, now);
  }

  /** Queues a small replay whole. Returns false, and queues nothing, if it has to wait its turn. */
  boolean replayAtOnce(Replay replay) {
    return ReplayTable.find(tx, subscription.id()).isEmpty()
        && KindHistoryTable.find(tx, subscription.id()).absences().isEmpty()
        && replayPage().queueWhole(replay, feed.position());
  }

  /** Does nothing unless the source has recorded the same kinds, because they may be outdated. */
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
    return new Filled(page.last() < end ? Feed.BEHIND : Feed.CAUGHT_UP, queued > 0);
  }

  private void recordAbsence(KindHistory history) {
    tx.lock("deletion");
    var absence = history.absences().getFirst();
    var page = SqlEffectPage.read(tx, absence.after(), absence.last(), 0);
    account(
        page,
        each ->
            SubscriptionGate.reconsider(
                each, absence.kind(), history.at(each.position()), createdAt(each)));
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

  private boolean isCertainlyNew() {
    return subscription.isHandedOver() || subscription.isTemporary();
  }

  /** The position after which the subscription may have existed before a restore removed it. */
  private Optional<Long> lostAfter() {
    return isCertainlyNew()
        ? Optional.empty()
        : RestoredTypeTable.subscriptionLostAfter(
            tx, subscription.id(), subscription.createdAt(), now);
  }

  /**
   * A subscription that a restore may have removed counts as older than each erasure since the
   * backup.
   */
  private Instant createdAt(Passing passing) {
    return passing instanceof SubscriptionGate.Gone gone
            && gone.erasedAt().isPresent()
            && lostAfter().filter(position -> position < gone.position()).isPresent()
        ? Instant.EPOCH
        : Elapsed.epochIfInFuture(subscription.createdAt(), now);
  }
}
