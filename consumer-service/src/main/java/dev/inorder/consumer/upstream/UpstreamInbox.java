package dev.inorder.consumer.upstream;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.inbox.EventContext;
import dev.inorder.consumer.inbox.ReceiveOutcome;
import dev.inorder.consumer.recovery.OperatorActions;
import dev.inorder.consumer.subscription.Definition;
import dev.inorder.consumer.subscription.queue.SourceQueue;
import dev.inorder.consumer.upstream.parking.Parked;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.BehindFlow;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The inbox of one upstream, as one store keeps it. Each method is one whole transaction. */
public interface UpstreamInbox {
  /** What the next fetch starts from. */
  State state(Scope scope);

  /**
   * Stores a page's events together with its cursor, or nothing if another process or an operator
   * has changed the state since.
   */
  Optional<Kept> keep(Feed.Fetch request, Feed.Page page, Definition.From from);

  /**
   * Takes or renews the lease, and publishes how fetching goes. The lease only saves work.
   *
   * @return false if another replica holds it
   */
  boolean lease(Lease lease, Contact contact);

  /** Whether another replica holds the lease. */
  boolean isLeased(String owner);

  Status status();

  /**
   * One snapshot of the inbox.
   *
   * @param consumer the identity of its database
   * @param place its schema or file
   * @param from empty until the first page is stored
   * @param actions the operator actions that the producer has yet to hear of
   * @param due the parked flows whose backoff is over
   */
  record State(
      String consumer,
      String place,
      Optional<SourceId> source,
      Optional<Definition.From> from,
      String cursor,
      long version,
      Report report,
      List<OperatorActions.Action> actions,
      List<Parked> due) {
    State with(List<OperatorActions.Action> fewer) {
      return new State(consumer, place, source, from, cursor, version, report, fewer, due);
    }

    /** The state after a page that was wholly applied; empty if it could differ in more. */
    Optional<State> movedTo(String next) {
      boolean isPlain =
          from.isPresent() && report.isWhole() && report.behind.isEmpty() && actions.isEmpty();
      return isPlain
          ? Optional.of(
              new State(consumer, place, source, from, next, version + 1, report, actions, due))
          : Optional.empty();
    }
  }

  /** The flows to report on: as many as fit after an ID, and some others by name. */
  record Scope(Optional<FlowId> after, Collection<FlowId> named) {}

  /**
   * The flows of a scope that are behind the cursor.
   *
   * @param through the end of the range of IDs; empty if it has none
   * @param behind all in the range, those that are merely unhandled last
   * @param named those among the flows that the scope names
   */
  record Report(
      Optional<FlowId> after,
      Optional<FlowId> through,
      List<BehindFlow> behind,
      Map<FlowId, BehindFlow> named,
      long stalledFlows) {
    boolean isWhole() {
      return after.isEmpty() && through.isEmpty();
    }
  }

  /** What became of a page's events, and the flows that are parked for a new reason. */
  record Kept(
      List<ReceiveOutcome> outcomes,
      Map<EventId, EventContext> contexts,
      Set<Event> voided,
      List<Parked> parked,
      Optional<Applied> applied) {}

  /** What was applied and queued together with a page. */
  record Applied(ApplyEvent.Round round, List<SourceQueue.CaughtUp> caughtUp) {}

  /** A lease of no duration releases it. A forced one is taken from its holder. */
  record Lease(String owner, Duration duration, boolean isForced) {}

  /**
   * When the producer last responded, how many events were left then, and what has failed since.
   */
  record Contact(Optional<Instant> at, long lag, Optional<Failure> failure) {
    public static final Contact NONE = new Contact(Optional.empty(), 0, Optional.empty());
  }

  /** Why fetching fails. */
  record Failure(String message, Instant since) {}

  /**
   * What every replica can show.
   *
   * @param isFetched whether a replica holds the lease, or did a moment ago
   */
  record Status(
      Optional<SourceId> source,
      Optional<Definition.From> from,
      Contact contact,
      long parkedFlows,
      long blockedFlows,
      boolean isFetched) {
    Status withFailureIfNone(Failure failure) {
      var failing =
          new Contact(contact.at(), contact.lag(), Optional.of(contact.failure().orElse(failure)));
      return new Status(source, from, failing, parkedFlows, blockedFlows, isFetched);
    }
  }
}
