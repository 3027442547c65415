package dev.inorder.producer.relay.sqlite;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The flows that wait, in memory: for the end of a backoff, or for their events in flight. */
final class Waits {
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
