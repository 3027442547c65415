package dev.inorder.consumer.subscription;

import dev.inorder.consumer.subscription.Subscription.Condition;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The definitions of all sources' subscriptions. Each method is one transaction. */
public interface SubscriptionStore {
  int LIMIT = 64;

  /** What storing a definition did. */
  enum Result implements Word {
    CREATED,
    UPDATED,
    UNCHANGED
  }

  List<Subscription> list();

  /** The same for frequent calls that need only IDs and definitions. */
  List<Subscription> definitions();

  Optional<Subscription> find(String name);

  /** By its ID, which outlasts a {@linkplain Handover handover}. */
  Optional<Subscription> find(long id);

  /** Its definition as it is now, or nothing if it was deleted. */
  Optional<Definition> definition(Subscription subscription);

  /**
   * Stores all definitions or none. An existing subscription keeps its ID, start and pause. A new
   * one with a predecessor swaps ID and start with it.
   *
   * @param check sees each definition with the subscriptions stored before it, and throws to refuse
   */
  List<Result> put(
      List<Subscription> subscriptions, BiConsumer<Definition, List<Subscription>> check);

  boolean delete(Subscription subscription);

  /** Returns false if it was paused already. */
  boolean pause(Subscription subscription, Signature by);

  /** Returns false if it was not paused. */
  boolean resume(Subscription subscription, Signature by);

  void setOutage(Subscription subscription, Optional<Condition> outage);
}
