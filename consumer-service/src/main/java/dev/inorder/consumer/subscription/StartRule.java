package dev.inorder.consumer.subscription;

import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.subscription.definition.Backfills;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.InvalidSubscription;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.Sources;
import dev.inorder.consumer.subscription.queue.StoredEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides whether a new subscription or kind gets the stored events (decision 0065). The function
 * {@code subscription_start} does the same for {@code subscribe}.
 */
record StartRule(SubscriptionStore store, Sources sources) {
  /** Events that are no older than this belong to a deployment or a first run. */
  private static final Duration RECENT = Duration.ofHours(1);

  /**
   * Returns those of the added kinds that get stored events.
   *
   * @param old the subscription that the definition updates or takes over
   * @throws InvalidSubscription if the definition names no start, and needs one
   */
  Backfills decide(Definition wanted, List<String> added, Optional<Subscription> old) {
    if (added.isEmpty() || (old.isEmpty() && wanted.predecessor().isPresent())) {
      return Backfills.NONE;
    }
    if (wanted.from() == Definition.From.BEGINNING) {
      return Backfills.of(added, Map.of());
    }
    if (wanted.from() == Definition.From.NOW) {
      if (old.isEmpty() && wanted.webhook().filter(Definition.Webhook::isTemporary).isEmpty()) {
        requireUsableSources(wanted, "beginning");
      }
      return Backfills.NONE;
    }
    var found =
        sources.each(
            sources.discoverQueues(), queue -> Map.entry(queue, queue.storedEvents(added, old)));
    requireUsableSources(wanted, old.isEmpty() ? "beginning" : "now or beginning");
    var events = found.stream().map(Map.Entry::getValue).toList();
    var doubt =
        oldest(events)
            .filter(store.now().minus(RECENT)::isAfter)
            .map(_ -> "the first was applied over an hour ago")
            .or(() -> old.isEmpty() ? handler(wanted, found) : Optional.empty());
    if (doubt.isPresent()) {
      throw old.isEmpty()
          ? refusal(wanted, "its kinds match %s, and %s".formatted(count(events), doubt.get()))
          : refusalOfKinds(wanted, old.get(), added, count(events) + ", and " + doubt.get());
    }
    return Backfills.of(
        added, events.stream().collect(toMap(StoredEvents::identity, StoredEvents::after)));
  }

  /** Neither the end nor the stored events of an unusable source are known. */
  private void requireUsableSources(Definition wanted, String starts) {
    if (!sources.unusable().isEmpty()) {
      throw new InvalidSubscription(
          wanted.name(),
          "/from",
          "must be %s while a source is unusable: ".formatted(starts)
              + String.join(", ", sources.unusable().keySet()));
    }
  }

  /** Names who may have handled the events. */
  private Optional<String> handler(
      Definition wanted, List<Map.Entry<QueueStore, StoredEvents>> found) {
    return store.list().stream()
        .filter(other -> !other.isTemporary() && !other.name().equals(wanted.name()))
        .filter(other ->
            found.stream()
                .anyMatch(each -> each.getKey().hasHandled(other, each.getValue(), wanted.kinds())))
        .findFirst()
        .map(other -> "subscription %s has handled some of them".formatted(other.name()))
        .or(() ->
            oldest(found.stream().map(Map.Entry::getValue).toList())
                .filter(first -> store.lastDeletion().filter(at -> !at.isBefore(first)).isPresent())
                .map(_ -> "a subscription that was deleted since may have handled them"));
  }

  private static Optional<Instant> oldest(List<StoredEvents> events) {
    return events.stream().flatMap(each -> each.oldest().stream()).min(Instant::compareTo);
  }

  private static String count(List<StoredEvents> events) {
    long count = events.stream().mapToLong(StoredEvents::count).sum();
    return "%s%d stored event%s"
        .formatted(
            count >= StoredEvents.COUNTED_UP_TO ? "at least " : "", count, count == 1 ? "" : "s");
  }

  private static InvalidSubscription refusal(Definition wanted, String why) {
    return new InvalidSubscription(
        wanted.name(),
        "/from",
        "is needed, because %s. Use beginning to handle them, now to leave them out, or {subscription: NAME} if this subscription had another name before"
            .formatted(why));
  }

  private static InvalidSubscription refusalOfKinds(
      Definition wanted, Subscription old, List<String> added, String why) {
    var advice =
        old.name().equals(wanted.name())
            ? "Use beginning to handle them, or now to leave them out; the other kinds keep their progress"
            : "Rename the subscription with its old kinds first, and then add these from beginning or now";
    return new InvalidSubscription(
        wanted.name(),
        "/from",
        "does not say what to do with stored events: adding %s matches %s. %s"
            .formatted(String.join(", ", added), why, advice));
  }
}
