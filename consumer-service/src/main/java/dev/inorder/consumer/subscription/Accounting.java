package dev.inorder.consumer.subscription;

import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.AccountingStore;
import dev.inorder.consumer.subscription.queue.Replay;
import dev.inorder.consumer.subscription.queue.Replay.Withdrawn;
import dev.inorder.event.Intervention;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Starts and cancels a subscription's replays and acknowledges its misses, in some sources. Each
 * source has a database of its own, so an action is audited before it takes effect in any. A source
 * that fails makes the action fail.
 */
record Accounting(
    Subscriptions subscriptions, Subscription subscription, List<AccountingStore> sources) {
  /** The response has to reach the command line and the console before their timeouts. */
  private static final Duration LONGEST_COUNT = Duration.ofSeconds(4);

  /** What a replay covers in each source, or nothing if another one is still queueing. */
  Optional<List<Replay.Plan>> plan(Replay replay) {
    if (sources.stream().anyMatch(AccountingStore::isReplaying)) {
      return Optional.empty();
    }
    long deadline = System.nanoTime() + LONGEST_COUNT.toNanos();
    return Optional.of(sources.stream().map(source -> source.plan(replay, deadline)).toList());
  }

  /** Returns false if another replay has started since the plans were made. */
  boolean start(Replay replay, List<Replay.Plan> plans, Intervention request) {
    var total = Replay.Plan.sum(plans);
    var events = (total.isComplete() ? "" : "at least ") + total.events() + " " + replay.describe();
    audit("replay", events, request);
    for (int i = 0; i < sources.size(); i++) {
      if (!plans.get(i).isEmpty()
          && !subscriptions.announce(sources.get(i).start(replay, plans.get(i)))) {
        return false;
      }
    }
    return true;
  }

  /** Ends the queueing in every source, and then takes back as many events as time allows. */
  Withdrawn cancelReplay(Intervention request) {
    long deadline = System.nanoTime() + LONGEST_COUNT.toNanos();
    var found = sum(AccountingStore::replayed);
    if (request.isDryRun() || found.isEmpty()) {
      return found;
    }
    audit("cancel_replay", found.events() + " queued events", request);
    try {
      return sum(AccountingStore::stopReplay).plus(sum(source -> source.withdraw(deadline)));
    } finally {
      subscriptions.changed().run();
    }
  }

  private Withdrawn sum(Function<AccountingStore, Withdrawn> work) {
    return sources.stream().map(work).reduce(Withdrawn.NOTHING, Withdrawn::plus);
  }

  /** Returns the number of missed events. They stay if the operator expects another number. */
  long acknowledge(Optional<Long> expected, Intervention request) {
    var incidents = sources.stream().map(AccountingStore::incidents).toList();
    long events = incidents.stream().flatMap(List::stream).mapToLong(Miss.Incident::events).sum();
    if (!request.isDryRun() && events > 0 && expected.orElse(events) == events) {
      audit("acknowledge_missed", events + " missed events", request);
      for (int i = 0; i < sources.size(); i++) {
        incidents.get(i).stream()
            .map(Miss.Incident::lastAt)
            .max(Comparator.naturalOrder())
            .ifPresent(sources.get(i)::acknowledge);
      }
    }
    return events;
  }

  private void audit(String action, String events, Intervention request) {
    subscriptions.store().audit(action, subscription, events, request.by());
  }
}
