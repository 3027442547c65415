package dev.inorder.producer.relay.sqlite;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.DeliveryOutcome;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.DispatchPolicy;
import dev.inorder.producer.relay.DispatchPolicy.Outcome;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts.Queue;
import dev.inorder.producer.relay.FlowReceipts;
import dev.inorder.producer.relay.Leases;
import dev.inorder.producer.relay.Leases.Leased;
import dev.inorder.producer.relay.Outbox;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The dispatch state on SQLite, where the outcomes of {@link DispatchPolicy} are stored. It has
 * only the flows that are leased, waiting, ready or quarantined, or that failed. It is memory
 * alone: what it forgets with the process is found again in the outbox.
 */
final class FlowTurns {
  private static final int EXPIRED_REMEMBERED = 1_000;

  final Leases leases = new Leases();
  final WaitingFlows waits = new WaitingFlows();
  private final Map<Queue, SequencedSet<FlowId>> ready = new EnumMap<>(Queue.class);
  private final Set<FlowId> quarantined = new HashSet<>();
  private final Map<FlowId, RetryCounts> retries = new HashMap<>();
  private final SequencedSet<String> expired = new LinkedHashSet<>();

  /** The flows with events that the forward scan will not meet again, including all ready ones. */
  private final Set<FlowId> passed = new HashSet<>();

  /** Whether nothing keeps a flow from being claimed as it is met. */
  boolean isFree(FlowId flow) {
    return !isLeased(flow) && !waits.has(flow) && !hasMore(flow) && !quarantined.contains(flow);
  }

  /** Whether a flow has events that neither a claim holds nor the forward scan will meet. */
  boolean hasMore(FlowId flow) {
    return passed.contains(flow);
  }

  /** The flow of a queue that has been ready for longest. */
  Optional<FlowId> nextReady(Queue queue) {
    var flows = flowsIn(queue);
    return flows.isEmpty() ? Optional.empty() : Optional.of(flows.getFirst());
  }

  /** Remembers nothing more of a flow's turn. */
  void free(FlowId flow) {
    ready.values().forEach(flows -> flows.remove(flow));
    passed.remove(flow);
    waits.end(flow);
  }

  /** Forgets a flow of which nothing is left, and how it failed. */
  void forget(FlowId flow) {
    free(flow);
    retries.remove(flow);
  }

  /** How often a flow was handed out since an event of it was last accepted. */
  int attempts(FlowId flow) {
    return retries(flow).attempts() + (isLeased(flow) ? 1 : 0);
  }

  /** Notes that a flow has something to send that nobody will meet again by going forward. */
  void passOver(FlowId flow) {
    if (isFree(flow)) {
      throw new IllegalStateException("a claimable flow was skipped: " + flow);
    }
    if (!quarantined.contains(flow)) {
      passed.add(flow);
    }
  }

  /** Gives a flow its next turn at once, since something behind us is to be sent again. */
  void recall(FlowId flow, DispatchPolicy policy) {
    store(flow, policy.afterRelease(retries(flow)));
  }

  /** Settles the flows whose lease the report ends, or whose events in flight it answers. */
  void report(Report report, Outbox.StoredReceipts kept, DispatchPolicy policy) {
    var leased = report.claim().map(leases::end).orElseGet(List::of);
    FlowReceipts.of(report, kept, leased)
        .forEach((flow, receipts) -> {
          if (!receipts.leased().isEmpty()) {
            store(flow, policy.afterReport(retries(flow), receipts, waits::isInFlight));
          } else if (report.claim().isEmpty()) {
            reportFromKafka(flow, receipts, policy);
          }
        });
  }

  private void reportFromKafka(FlowId flow, FlowReceipts receipts, DispatchPolicy policy) {
    leases.noteResult(receipts.accepted(), DeliveryOutcome.DELIVERED);
    leases.noteResult(receipts.deferred(), DeliveryOutcome.DEFERRED);
    var arrived = receipts.accepted().stream().filter(waits::isInFlight).toList();
    if (!arrived.isEmpty() || receipts.deferred().stream().anyMatch(waits::isInFlight)) {
      var awaited = new FlowReceipts(List.of(), arrived, receipts.deferred());
      var outcome = policy.afterReport(retries(flow), awaited, waits::isInFlight);
      arrived.forEach(waits::arrive);
      store(flow, outcome);
    }
  }

  /** Ends the leases and the waits that are over. */
  void passTo(DispatchPolicy policy) {
    for (var claim : leases.expired(policy.now())) {
      var flows = leases.end(claim).stream().map(Leased::flow).distinct().toList();
      flows.forEach(flow -> store(flow, policy.afterExpiry(retries(flow))));
      expired.add(claim);
      if (expired.size() > EXPIRED_REMEMBERED) {
        expired.removeFirst();
      }
    }
    waits.over(policy.now()).forEach(this::makeReady);
  }

  private void store(FlowId flow, Outcome outcome) {
    retries.compute(
        flow,
        (id, before) -> outcome.retries().equals(RetryCounts.NONE) ? null : outcome.retries());
    if (quarantined.contains(flow)) {
      return;
    }
    switch (outcome) {
      case DispatchPolicy.Unchanged ignored -> finish(flow);
      case DispatchPolicy.Accepted ignored -> finish(flow);
      case DispatchPolicy.InFlight sent -> waits.begin(flow, sent.until(), sent.events());
      case DispatchPolicy.Ready ignored -> makeReady(flow);
      case DispatchPolicy.BackingOff backoff -> waits.begin(flow, backoff.until(), Set.of());
    }
  }

  /** Lets a flow go on if none of its events is in flight any more. */
  private void finish(FlowId flow) {
    if (!waits.hasInFlight(flow)) {
      waits.end(flow);
      if (hasMore(flow)) {
        makeReady(flow);
      }
    }
  }

  /** A leased flow is queued when its lease ends. */
  private void makeReady(FlowId flow) {
    waits.end(flow);
    passed.add(flow);
    if (!isLeased(flow)) {
      flowsIn(retries(flow).queue()).add(flow);
    }
  }

  /** Keeps exactly these flows back; one that was kept back before may go on. */
  void quarantine(Set<FlowId> flows) {
    var released = quarantined.stream().filter(flow -> !flows.contains(flow)).toList();
    released.forEach(quarantined::remove);
    released.forEach(this::makeReady);
    quarantined.addAll(flows);
    flows.forEach(this::free);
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
    var events = leases.events(claim);
    return !events.isEmpty() && events.stream().map(Leased::flow).noneMatch(quarantined::contains);
  }

  /** When a lease or a wait will be over next. */
  Optional<Instant> next() {
    return Stream.concat(leases.deadlines(), waits.next().stream()).min(Comparator.naturalOrder());
  }

  private boolean isLeased(FlowId flow) {
    return leases.until(flow).isPresent();
  }

  private RetryCounts retries(FlowId flow) {
    return retries.getOrDefault(flow, RetryCounts.NONE);
  }

  private SequencedSet<FlowId> flowsIn(Queue queue) {
    return ready.computeIfAbsent(queue, ignored -> new LinkedHashSet<>());
  }

  /** The flows that wait, in memory: for the end of a backoff, or for their events in flight. */
  static final class WaitingFlows {
    private final Map<FlowId, Wait> byFlow = new HashMap<>();
    private final NavigableSet<Wait> byTime =
        new TreeSet<>(Comparator.comparing(Wait::until).thenComparing(wait -> wait.flow.value()));
    private final Set<EventId> inFlight = new HashSet<>();

    private record Wait(FlowId flow, Instant until, Set<EventId> events) {}

    /** Replaces the flow's wait. A backoff has no events. */
    void begin(FlowId flow, Instant until, Set<EventId> events) {
      end(flow);
      var wait = new Wait(flow, until, events);
      byFlow.put(flow, wait);
      byTime.add(wait);
      inFlight.addAll(events);
    }

    void end(FlowId flow) {
      var wait = byFlow.remove(flow);
      if (wait != null) {
        byTime.remove(wait);
        wait.events.forEach(inFlight::remove);
      }
    }

    boolean has(FlowId flow) {
      return byFlow.containsKey(flow);
    }

    void arrive(OutboxEntry entry) {
      inFlight.remove(entry.eventId());
    }

    boolean isInFlight(OutboxEntry entry) {
      return inFlight.contains(entry.eventId());
    }

    boolean hasInFlight(FlowId flow) {
      var wait = byFlow.get(flow);
      return wait != null && wait.events.stream().anyMatch(inFlight::contains);
    }

    int eventsInFlight() {
      return inFlight.size();
    }

    List<FlowId> over(Instant now) {
      return byTime.stream().takeWhile(wait -> !wait.until.isAfter(now)).map(Wait::flow).toList();
    }

    /** When the first wait is over. */
    Optional<Instant> next() {
      return byTime.stream().findFirst().map(Wait::until);
    }
  }
}
