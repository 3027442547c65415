package dev.inorder.consumer.continuity;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.Optional;

/**
 * Finds out whether a subscription or a kind that looks new may have existed before a restore. It
 * must then miss the events since the backup, instead of passing them as unwanted.
 */
public record SqlSubscriptionPast(Transaction tx, Subscription subscription, Instant now) {
  /**
   * Neither a temporary subscription, nor the paused one that a rename leaves behind, is a lost
   * one.
   */
  public boolean isCertainlyNew() {
    return subscription.isHandedOver() || subscription.isTemporary();
  }

  /** Returns whether a restore has lost a subscription of that name, which this one then is. */
  public boolean adopt(String name) {
    return !isCertainlyNew()
        && LostSubscriptionTable.adopt(tx, name, subscription.id(), subscription.createdAt());
  }

  /** The effect position after which it may have existed. */
  public Optional<Long> existedAfter() {
    return isCertainlyNew()
        ? Optional.empty()
        : RestoredTypeTable.subscriptionLostAfter(
            tx, subscription.id(), subscription.createdAt(), now);
  }

  /**
   * The effect position after which it may have had any kind.
   *
   * @param acknowledgedTo the time of the latest miss that an operator has acknowledged
   */
  public Optional<Long> hadKindsAfter(Optional<Instant> acknowledgedTo) {
    var settledAt = Elapsed.epochIfInFuture(acknowledgedTo.orElse(subscription.createdAt()), now);
    return RestoredTypeTable.kindLostAfter(tx, subscription.id(), settledAt);
  }

  /** Records that its kinds have changed, so that a restore which loses the change is noticed. */
  public void recordChange() {
    if (!subscription.isTemporary()) {
      KindChangeTable.add(tx, now);
    }
  }
}
