package dev.inorder.producer.relay;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Tracks what a dispatch must and must not hand out, and checks each claim against that. */
final class DispatchModel {
  static final int FLOWS = 4;

  /** How many claims in a row may skip a ready flow. */
  private static final int FAIRNESS_BOUND = 4 * FLOWS;

  private static final String IN_FLIGHT = "in flight";

  /** The expected contents of the outbox. */
  final MemoryOutbox outbox = new MemoryOutbox();

  private final Map<FlowId, Lease> leases = new HashMap<>();

  /** Flows that may be backing off. They only have to be delivered eventually. */
  private final Set<FlowId> delayed = new HashSet<>();

  private final Map<FlowId, Integer> skips = new HashMap<>();
  private final InstantSource clock;
  private final BiConsumer<String, Object> violations;

  /** The owner is a claim's id, or {@link #IN_FLIGHT} after the events were reported as sent. */
  private record Lease(String owner, Instant until, Set<EventId> events) {}

  DispatchModel(InstantSource clock, BiConsumer<String, Object> violations) {
    this.clock = clock;
    this.violations = violations;
  }

  /** The flows that have unsent events and are not quarantined. */
  Set<FlowId> deliverable() {
    var quarantined = outbox.quarantinedFlows();
    return outbox.toSend(0, Integer.MAX_VALUE).stream()
        .map(OutboxEntry::flowId)
        .filter(flow -> !quarantined.contains(flow))
        .collect(toSet());
  }

  void claimed(Claim claim, int limit) {
    var flows = claim.entries().stream().collect(groupingBy(OutboxEntry::flowId));
    require(claim.entries().size() <= limit, "a claim stays within its limit", limit);
    flows.forEach((flow, entries) -> lease(claim, flow, entries));
    var skipped = new HashSet<>(deliverable());
    skipped.removeIf(flow -> leases.containsKey(flow) || delayed.contains(flow));
    require(skipped.isEmpty() || !flows.isEmpty(), "no empty claim while a flow is ready", skipped);
    skips.keySet().retainAll(skipped);
    for (var flow : skipped) {
      int count = skips.merge(flow, 1, Integer::sum);
      require(count <= FAIRNESS_BOUND, "a ready flow is claimed within the fairness bound", flow);
    }
  }

  void reported(Report report) {
    outbox.keep(report.receipts(), clock.instant());
    for (var receipt : report.receipts()) {
      var flow = outbox.find(receipt.eventId()).orElseThrow().flowId();
      var lease = leases.get(flow);
      if (receipt instanceof Receipt.Deferred || receipt instanceof Receipt.Quarantine) {
        delay(flow);
      } else if (report.claim().isEmpty() && lease != null && lease.owner.equals(IN_FLIGHT)) {
        lease.events.remove(receipt.eventId());
        if (lease.events.isEmpty()) {
          end(flow, lease);
        }
      }
    }
    Map.copyOf(leases)
        .forEach((flow, lease) -> {
          if (report.claim().filter(lease.owner::equals).isPresent()) {
            end(flow, lease);
            keepInFlight(flow, lease, report);
          }
        });
  }

  void redelivered(OutboxEntry entry, Signature by, boolean isDispatchNotified) {
    var flow = entry.flowId();
    outbox.redeliver(entry.eventId(), by, clock.instant());
    delay(flow);
    var lease = leases.get(flow);
    if (lease == null && isDispatchNotified) {
      delayed.remove(flow);
    } else if (lease != null && entry.accepted()) {
      lease.events.remove(entry.eventId());
    }
  }

  /** A failed claim may leave leases that no relay knows of. */
  void claimFailed() {
    delayed.addAll(deliverable());
  }

  void lostState() {
    leases.clear();
    delayed.clear();
    skips.clear();
  }

  void require(boolean holds, String property, Object detail) {
    if (!holds) {
      violations.accept(property, detail);
    }
  }

  private void lease(Claim claim, FlowId flow, List<OutboxEntry> entries) {
    var events = entries.stream().map(OutboxEntry::eventId).toList();
    var unsent = outbox.toSend(flow, events.size()).stream().map(OutboxEntry::eventId).toList();
    require(events.equals(unsent), "a claim has the flow's first unsent events, in order", unsent);
    require(events.size() <= Dispatch.SHARE, "a claim stays within a flow's share", flow);
    require(!outbox.quarantinedFlows().contains(flow), "no quarantined flow is claimed", flow);
    var until = clock.instant().plus(claim.lease());
    var previous = leases.put(flow, new Lease(claim.id(), until, new HashSet<>(events)));
    // A lease whose events are all accepted protects nothing, so it may end early.
    if (previous != null
        && isLive(previous)
        && !previous.events.stream().allMatch(this::isAccepted)) {
      violations.accept(
          previous.owner.equals(IN_FLIGHT)
              ? "no flow is claimed while it is in flight"
              : "no flow is in two live leases",
          flow);
    }
    delayed.remove(flow);
  }

  private void keepInFlight(FlowId flow, Lease lease, Report report) {
    Set<EventId> sent = new HashSet<>();
    Set<EventId> returned = new HashSet<>(lease.events);
    for (var receipt : report.receipts()) {
      if (receipt instanceof Receipt.Sent(var event)
          && outbox.find(event).orElseThrow().flowId().equals(flow)) {
        sent.add(event);
      }
      if (receipt instanceof Receipt.Sent || receipt instanceof Receipt.Delivered) {
        returned.remove(receipt.eventId());
      }
    }
    if (!sent.isEmpty() && returned.isEmpty() && !delayed.contains(flow)) {
      leases.put(
          flow, new Lease(IN_FLIGHT, clock.instant().plus(DispatchPolicy.IN_FLIGHT_TIMEOUT), sent));
    } else if (!sent.isEmpty()) {
      delayed.add(flow);
    }
  }

  private void end(FlowId flow, Lease lease) {
    leases.remove(flow);
    if (!isLive(lease)) {
      delayed.add(flow);
    }
  }

  /** The flow may be sent again without waiting for what is in flight, but a claim keeps it. */
  private void delay(FlowId flow) {
    delayed.add(flow);
    leases.computeIfPresent(flow, (ignored, lease) -> lease.owner.equals(IN_FLIGHT) ? null : lease);
  }

  private boolean isLive(Lease lease) {
    return lease.until.isAfter(clock.instant());
  }

  private boolean isAccepted(EventId event) {
    return outbox.find(event).orElseThrow().accepted();
  }
}
