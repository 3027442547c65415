package dev.inorder.producer.dispatch;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.dispatch.Retries.Queue;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Whose turn it is. It remembers only the flows that something is to be remembered of: those leased
 * to a relay, those that were passed over and must be looked at again, those that wait after a
 * failure, those whose relays disappear, and those that are quarantined. It is memory alone: what
 * it forgets with the process is found again in the outbox.
 */
final class Turns {
  private static final int EXPIRED_REMEMBERED = 1_000;

  private final Map<FlowId, State> states = new HashMap<>();
  private final Set<FlowId> quarantined = new HashSet<>();
  private final Map<FlowId, Retries> retries = new HashMap<>();
  private final Map<String, Lease> leases = new HashMap<>();
  private final Road road = new Road();
  private final SequencedSet<String> expired = new LinkedHashSet<>();
  private final Map<Queue, SequencedSet<FlowId>> ready = new EnumMap<>(Queue.class);
  private final Pauses pauses = new Pauses();
  private final RandomGenerator random;

  Turns(RandomGenerator random) {
    this.random = random;
    Stream.of(Queue.values()).forEach(queue -> ready.put(queue, new LinkedHashSet<>()));
  }

  private enum State {
    LEASED,
    LEASED_WITH_MORE,
    READY,
    WAITING
  }

  /**
   * What a claim holds.
   *
   * @param answered what the consumer said of events before their relay did
   */
  private record Lease(Instant until, Map<EventId, FlowId> events, Map<EventId, End> answered) {

    Lease(Instant until) {
      this(until, new HashMap<>(), new HashMap<>());
    }
  }

  /** Whether nothing keeps a flow from being claimed as it is met. */
  boolean isFree(FlowId flow) {
    return !states.containsKey(flow) && !quarantined.contains(flow);
  }

  /** Whether a leased flow has events that its claim does not hold. */
  boolean hasMore(FlowId flow) {
    return states.get(flow) == State.LEASED_WITH_MORE;
  }

  /** The flow of a queue that has been ready for longest. */
  Optional<FlowId> nextReady(Queue queue) {
    var flows = flowsIn(queue);
    return flows.isEmpty() ? Optional.empty() : Optional.of(flows.getFirst());
  }

  /** Remembers nothing more of a flow's turn. */
  void free(FlowId flow) {
    ready.values().forEach(flows -> flows.remove(flow));
    states.remove(flow);
  }

  /** Hands an event out, and with it its flow if that is free. */
  void lease(String claim, EventId event, FlowId flow, Instant until) {
    if (states.putIfAbsent(flow, State.LEASED) == null) {
      // Now and not at the report: there may be none.
      retries.put(flow, retries(flow).attempted());
    }
    leases.computeIfAbsent(claim, _ -> new Lease(until)).events().put(event, flow);
  }

  /** How often a flow was handed out since an event of it was last accepted. */
  int attempts(FlowId flow) {
    return retries(flow).attempts();
  }

  /** Notes that a flow has something to send that nobody will meet again by going forward. */
  void passOver(FlowId flow) {
    if (quarantined.contains(flow)) {
      return;
    }
    states.compute(
        flow,
        (_, state) ->
            switch (state) {
              case null -> throw new IllegalStateException("a claimable flow was skipped: " + flow);
              case LEASED, LEASED_WITH_MORE -> State.LEASED_WITH_MORE;
              case READY, WAITING -> state;
            });
  }

  /** Gives a flow its next turn at once, since something behind us is to be sent again. */
  void recall(FlowId flow) {
    if (isLeased(flow) && !road.leave(flow)) {
      passOver(flow);
    } else if (!quarantined.contains(flow)) {
      makeReady(flow);
    }
  }

  /** The events of a claim, each with its flow, if its lease still holds; it ends here. */
  Map<EventId, FlowId> end(String claim) {
    var lease = leases.remove(claim);
    return lease == null ? Map.of() : lease.events();
  }

  /** What the consumer said of events of a claim that still holds. */
  Map<EventId, End> answered(String claim) {
    return Optional.ofNullable(leases.get(claim)).map(Lease::answered).orElse(Map.of());
  }

  /** Keeps what the consumer said of an event, if a claim holds it. */
  void answer(EventId event, End end) {
    leases.values().stream()
        .filter(lease -> lease.events().containsKey(event))
        .forEach(lease -> lease.answered().put(event, end));
  }

  /** Leaves an event to its road for so long; its flow is to be {@link #release}d then, as ever. */
  void send(EventId event, FlowId flow, Instant until) {
    road.take(event, flow, until);
  }

  /** The flow of an event that was on the road until now. */
  Optional<FlowId> arrive(EventId event) {
    return road.arrive(event);
  }

  boolean isOnTheRoad(FlowId flow) {
    return road.has(flow);
  }

  /** How many events are on the road. */
  int onTheRoad() {
    return road.events();
  }

  /** Forgets how a flow failed before: an event of it is accepted, or nothing is left of it. */
  void succeed(FlowId flow) {
    retries.remove(flow);
  }

  /**
   * Ends the lease of a flow that was reported, unless the road has some of it that may arrive;
   * what is quarantined stays so.
   */
  void release(FlowId flow, End how, Instant now) {
    retries.computeIfPresent(flow, (_, before) -> before.reported());
    letGo(flow, how, now);
  }

  private void letGo(FlowId flow, End how, Instant now) {
    boolean isQuarantined = quarantined.contains(flow);
    if (how.compareTo(End.SENT) <= 0 && road.has(flow) && !isQuarantined) {
      return;
    }
    road.leave(flow);
    var before = states.remove(flow);
    if (isQuarantined) {
      return;
    }
    switch (how) {
      case DELIVERED, SENT -> {
        if (before == State.LEASED_WITH_MORE) {
          makeReady(flow);
        }
      }
      case RETURNED -> makeReady(flow);
      case DEFERRED -> {
        states.put(flow, State.WAITING);
        var failed = retries(flow).failed();
        retries.put(flow, failed);
        pauses.begin(flow, now.plus(failed.backoff(random)));
      }
    }
  }

  /** Keeps exactly these flows back; one that was kept back before may go on. */
  void quarantine(Set<FlowId> flows) {
    quarantined.stream().filter(flow -> !flows.contains(flow)).toList().forEach(this::letGoOn);
    flows.forEach(flow -> {
      quarantined.add(flow);
      if (!isLeased(flow) || road.leave(flow)) {
        free(flow);
      }
    });
  }

  int quarantinedFlows() {
    return quarantined.size();
  }

  /** Whether the lease of a claim was over before the claim ended; remembered for a while. */
  boolean isExpired(String claim) {
    return expired.contains(claim);
  }

  /** Whether the lease of a claim still holds, and none of its flows is kept back. */
  boolean holds(String claim) {
    var lease = leases.get(claim);
    return lease != null && Collections.disjoint(lease.events().values(), quarantined);
  }

  private void letGoOn(FlowId flow) {
    quarantined.remove(flow);
    recall(flow);
  }

  private boolean isLeased(FlowId flow) {
    return states.get(flow) == State.LEASED || hasMore(flow);
  }

  /** Ends the leases and the waits that are over. */
  void passTo(Instant now) {
    var over =
        leases.entrySet().stream()
            .filter(lease -> !lease.getValue().until().isAfter(now))
            .map(Map.Entry::getKey)
            .toList();
    for (var claim : over) {
      Set.copyOf(end(claim).values()).forEach(flow -> loseRelay(flow, now));
      expired.add(claim);
      if (expired.size() > EXPIRED_REMEMBERED) {
        expired.removeFirst();
      }
    }
    road.over(now).forEach(flow -> letGo(flow, End.RETURNED, now));
    pauses.over(now).stream()
        .filter(flow -> states.get(flow) == State.WAITING)
        .forEach(this::makeReady);
  }

  /**
   * A lease ran out, so the relay is dead or stands still. Who carried the flow when that happened
   * again and again carries it alone from then on; if that ends in the same way, the flow waits.
   */
  private void loseRelay(FlowId flow, Instant now) {
    var before = retries(flow);
    retries.put(flow, before.expired());
    letGo(flow, before.onExpiry(), now);
  }

  private Retries retries(FlowId flow) {
    return retries.getOrDefault(flow, Retries.NONE);
  }

  /** When a lease or a wait will be over next. */
  Optional<Instant> next() {
    var others = Stream.of(road.next(), pauses.next()).flatMap(Optional::stream);
    return Stream.concat(leases.values().stream().map(Lease::until), others)
        .min(Comparator.naturalOrder());
  }

  private void makeReady(FlowId flow) {
    if (states.put(flow, State.READY) != State.READY) {
      flowsIn(retries(flow).queue()).add(flow);
    }
  }

  private SequencedSet<FlowId> flowsIn(Queue queue) {
    return Objects.requireNonNull(ready.get(queue));
  }
}
