package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Sends the events of one {@link SubscriptionRunner}, which calls these methods from its loop. */
public interface Sender extends AutoCloseable {
  /** An event that a stray response may have acknowledged. */
  record Doubt(QueueStore queue, Miss miss) {}

  /** Looks for stray responses. The caller removes the doubts that it has recorded. */
  Collection<Doubt> doubts();

  /** Starts requests for the flows' next events, and returns when to call again at the latest. */
  Duration send(List<QueueStore> queues);

  /** The attempts that have ended. Their flows stay busy until they are {@link #recorded}. */
  List<Attempt> finished(QueueStore queue);

  void recorded(QueueStore queue, List<Attempt> attempts);

  /** How many flows have events that were read, and whose attempts are not yet recorded. */
  int inFlight();

  /**
   * Forgets events that were read and not yet sent, because the subscription may have changed. If
   * its endpoint has, it also forgets all that it has learned about the old one.
   */
  void reset();

  /** Why the receiver has asked to be sent nothing more, if it has since the last call. */
  Optional<String> takeGone();

  /** Whether this consumer's settings forbid the subscription's destination. */
  boolean isRefused();

  Optional<Condition> outage();

  /** Replaces what it has learned about the endpoint. */
  void setOutage(Optional<Condition> outage);

  boolean hasBeenDownFor(Duration duration);

  /** Starts the grace period for the requests in flight. */
  void beginStop();

  /** Waits for the grace period, then cancels the requests in flight. */
  @Override
  void close();
}
