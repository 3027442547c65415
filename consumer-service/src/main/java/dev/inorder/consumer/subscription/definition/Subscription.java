package dev.inorder.consumer.subscription.definition;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A stored subscription.
 *
 * @param isDeclared whether its definition comes from a subscriptions file
 * @param starts for each database, by its identity, the effect position after which it begins
 * @param outage present while its endpoint is considered down
 * @param createdAt the epoch until it is stored, and if an earlier release has created it
 */
public record Subscription(
    long id,
    Definition definition,
    boolean isDeclared,
    Map<String, Long> starts,
    Optional<Condition> pause,
    Optional<Condition> outage,
    Instant createdAt) {

  /** Why a subscription pauses after status 410. */
  public static final String GONE = "the receiver responded with status 410";

  /** It begins the reason of a pause during which the handler's tables may be empty. */
  public static final String REBUILDING = "unfinished rebuild";

  /** Why a subscription pauses after a restore. */
  public static final String RESTORED =
      "the consumer's database was restored or lost, so events that were already delivered may be applied again;"
          + " resume to deliver them again, or delete and recreate the subscription after the refill";

  /** Since when and why. */
  public record Condition(Instant since, String reason) {}

  /** One that is about to be stored. */
  public static Subscription unstored(
      long id, Definition definition, boolean isDeclared, Map<String, Long> starts) {
    return new Subscription(
        id, definition, isDeclared, starts, Optional.empty(), Optional.empty(), Instant.EPOCH);
  }

  public String name() {
    return definition.name();
  }

  public boolean isTemporary() {
    return definition.webhook().filter(Definition.Webhook::isTemporary).isPresent();
  }

  public boolean isRebuilding() {
    return pause.filter(since -> since.reason().startsWith(REBUILDING)).isPresent();
  }

  /** Whether it is the old name that a {@link Handover} has left behind. */
  public boolean isHandedOver() {
    return pause.map(Condition::reason).filter(Handover::isMoved).isPresent();
  }

  /**
   * Whether a definition's start can take effect. Another start than the stored one applies only to
   * added kinds, so it needs a change of the kinds. The start that the progress really had always
   * fits, so that the file of a renamed subscription works on an empty database too.
   */
  public boolean admitsStartOf(Definition wanted) {
    return wanted.from() instanceof Definition.Unstated
        || wanted.from().equals(definition.from())
        || wanted.from() == originalStart()
        || (wanted.from() instanceof Definition.From
            && !KindPatterns.areEquivalent(wanted.kinds(), definition.kinds()));
  }

  public Definition.From originalStart() {
    return starts.isEmpty() ? Definition.From.BEGINNING : Definition.From.NOW;
  }

  public Subscription withOutage(Optional<Condition> now) {
    return new Subscription(id, definition, isDeclared, starts, pause, now, createdAt);
  }

  Subscription withKinds(List<String> kinds) {
    return with(definition.withKinds(kinds));
  }

  Subscription with(Definition other) {
    return new Subscription(id, other, isDeclared, starts, pause, outage, createdAt);
  }
}
