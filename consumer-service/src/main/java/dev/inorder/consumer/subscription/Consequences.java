package dev.inorder.consumer.subscription;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Says which events an action on a subscription would drop or repeat, if any. */
record Consequences(Subscriptions subscriptions) {
  /** It begins the reason with which {@code subscribe} pauses a name that was deleted before. */
  private static final String RECREATED = "it was deleted, but an application still declares it";

  /** A temporary subscription has been promised nothing. */
  Optional<String> ofDeleting(Subscription subscription) {
    if (subscription.isTemporary()) {
      return Optional.empty();
    }
    var backlog = subscriptions.backlog(subscription);
    List<String> lost = new ArrayList<>();
    if (backlog.lag() > 0 && !hasSuccessorWithAllKinds(subscription)) {
      lost.add(events(backlog.lag(), "waiting"));
    }
    if (backlog.missed() > 0) {
      lost.add("the record of " + events(backlog.missed(), "missed"));
    }
    subscriptions
        .unusableSources()
        .forEach(source -> lost.add("whatever waits in the unusable source " + source));
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "deleting subscription %s would drop %s"
                .formatted(subscription.name(), String.join(" and ", lost)));
  }

  /** What waits under a renamed or deleted name may have been handled under another ID. */
  Optional<String> ofResuming(Subscription subscription) {
    boolean isRecreated =
        subscription.pause().filter(pause -> pause.reason().startsWith(RECREATED)).isPresent();
    if (!isRecreated && !subscription.isHandedOver()) {
      return Optional.empty();
    }
    return Optional.of(subscriptions.backlog(subscription).lag())
        .filter(lag -> lag > 0)
        .map(lag ->
            "resuming subscription %s would repeat up to %s, because it was %s"
                .formatted(
                    subscription.name(),
                    events(lag, "handled"),
                    isRecreated ? "deleted and created again" : "renamed"));
  }

  /** The old name of a renamed subscription queues only what its successor gets too. */
  private boolean hasSuccessorWithAllKinds(Subscription old) {
    return old.isHandedOver()
        && subscriptions.list().stream()
            .map(Subscription::definition)
            .filter(each -> each.predecessor().equals(Optional.of(old.name())))
            .anyMatch(each -> KindPatterns.coversAll(each.kinds(), old.definition().kinds()));
  }

  private static String events(long count, String state) {
    return "%d %s %s".formatted(count, state, count == 1 ? "event" : "events");
  }
}
