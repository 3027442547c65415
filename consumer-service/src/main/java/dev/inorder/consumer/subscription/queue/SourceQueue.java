package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.Definition;
import dev.inorder.consumer.subscription.Subscription;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.event.SourceId;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The unhandled events of one source, for all subscriptions. Each method is one transaction. */
public interface SourceQueue {
  /** The identity of the source's database. */
  String identity();

  Optional<SourceId> source();

  /** The position of the last effect. */
  long position();

  /** What is left to do after {@link #advance}. */
  enum Feed {
    CAUGHT_UP,
    BEHIND,
    /** The database was restored or is being refilled. Nothing is queued until that is accepted. */
    REWOUND
  }

  /**
   * Records webhook attempts, then queues the next page of applied events.
   *
   * @param stored reads the subscription's definition, unless it was deleted. It is called after
   *     the page's events were applied, so it has every change that was confirmed before them.
   */
  Feed advance(
      Subscription subscription, List<Attempt> attempts, Supplier<Optional<Definition>> stored);

  /** A subscription for which nothing is left to queue, and whether it has got new events. */
  record CaughtUp(Subscription subscription, boolean hasNews) {}

  /** Makes {@link #advance} report that the source is about to resend what was lost. */
  void markRewound(Subscription subscription);

  void acceptRewind(Subscription subscription);

  /** Which of the flows' next events to read. */
  enum Selection {
    OLDEST,
    NEWEST,
    /** Those that have failed and whose backoff has ended. */
    RETRIES
  }

  /**
   * A bounded request for next events.
   *
   * @param busy flows to leave out
   * @param bytes the budget for large events; the one that exceeds it is the last of them
   */
  record Wanted(Selection selection, Collection<FlowId> busy, int limit, long bytes) {}

  List<QueuedEvent> next(Subscription subscription, Wanted wanted);

  /** Whether nothing is left to queue or to handle. It is a cheap hint, for polling. */
  boolean isIdle(Subscription subscription);

  /** Whether no event is queued. */
  boolean isEmpty(Subscription subscription);

  /** Counts an attempt for events that a SQL worker took and rolled back. */
  void countRollbacks(Subscription subscription);

  /** Ends the backoffs that began before a backward step of the clock. */
  void endFutureBackoffs(Subscription subscription);

  Backlog backlog(Subscription subscription);

  /** The backlog of one flow, and the last of its events that was handled. */
  Backlog.OfFlow backlog(Subscription subscription, FlowId flow);

  List<Backlog.Failure> failing(Subscription subscription, Optional<FlowId> after, int limit);

  /**
   * An operator's action on a flow's failed next event.
   *
   * @param seq if given, the action applies only to this event
   */
  record Action(FlowId flow, Optional<Long> seq, Intervention request) {}

  /** Ends the backoff. Returns the event, or nothing if there is no such failed one. */
  Optional<Backlog.Failure> retry(Subscription subscription, Action action);

  /** Drops the event without handling it. Returns it, or nothing if there is no such failed one. */
  Optional<Backlog.Failure> skip(Subscription subscription, Action action);

  /** Makes every failed event ready, as if it had never been tried. */
  void forgetFailures(Subscription subscription);

  /** The IDs of the subscriptions that have rows here. */
  List<Long> subscriptionIds();

  /**
   * Deletes some rows of a deleted subscription. Returns false if a worker holds all that are left.
   */
  boolean purge(long id);
}
