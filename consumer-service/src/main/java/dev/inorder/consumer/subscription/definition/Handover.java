package dev.inorder.consumer.subscription.definition;

import static java.util.stream.Collectors.toMap;

import dev.inorder.event.Signature;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rules of {@code from: {subscription: old}}. The successor gets the predecessor's ID, under
 * which every source keeps the progress, so one transaction hands it all over, even work in flight.
 * The old name stays as a new, paused subscription, so that a file which still has it does not
 * deliver everything twice.
 */
public final class Handover {
  private static final String ACTOR = "consumer-service";
  private static final String MOVED = "its progress has moved to subscription ";

  private Handover() {}

  static boolean isMoved(String pauseReason) {
    return pauseReason.startsWith(MOVED) && pauseReason.contains(";");
  }

  /** A pause that only an operator may end, and that therefore passes to a successor. */
  static Optional<Signature> inheritedPause(Subscription old) {
    return old.pause()
        .map(Subscription.Condition::reason)
        .filter(Subscription.RESTORED::equals)
        .map(reason -> new Signature(ACTOR, reason));
  }

  /** Why the old name is paused. */
  static Signature pauseFor(String successor) {
    return new Signature(
        ACTOR,
        MOVED
            + successor
            + "; delete it, or resume it to run both, which repeats the events that wait here");
  }

  /**
   * The subscription whose progress a new one takes over, if it names one.
   *
   * @throws InvalidSubscription if that has no progress to give
   */
  static Optional<Subscription> predecessor(Definition wanted, List<Subscription> stored) {
    if (!(wanted.from() instanceof Definition.Predecessor(var name))) {
      return Optional.empty();
    }
    var old = stored.stream().filter(each -> each.name().equals(name)).findFirst();
    if (old.isEmpty()) {
      throw refused(
          wanted, name, "which does not exist; correct the name, or use now or beginning");
    }
    if (old.get().isHandedOver()) {
      var reason = old.get().pause().orElseThrow().reason();
      var successor = reason.substring(MOVED.length(), reason.indexOf(';'));
      throw refused(
          wanted, name, "but only one subscription can take it over, and that is " + successor);
    }
    return old;
  }

  /** Puts each definition after its predecessor's. A cycle goes last, and is refused there. */
  public static List<Definition> ordered(List<Definition> definitions) {
    var byName = definitions.stream().collect(toMap(Definition::name, each -> each));
    return definitions.stream()
        .sorted(
            Comparator.comparingLong(each ->
                Stream.iterate(
                        each, Objects::nonNull, next -> byName.get(next.predecessor().orElse("")))
                    .limit(byName.size())
                    .count()))
        .toList();
  }

  private static InvalidSubscription refused(Definition wanted, String name, String why) {
    return new InvalidSubscription(
        wanted.name(), "/from/subscription", "is %s, %s".formatted(name, why));
  }
}
