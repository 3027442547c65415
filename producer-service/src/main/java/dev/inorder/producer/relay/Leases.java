package dev.inorder.producer.relay;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The claims that have not been reported, in memory. A flow is in at most one of them. */
public class Leases {
  private final Map<String, Lease> byClaim = new LinkedHashMap<>();
  private final Map<FlowId, Lease> byFlow = new HashMap<>();

  /**
   * An event in a claim.
   *
   * @param result SENT until more is known; a Kafka reader may report before the relay does
   */
  public record Leased(EventId event, FlowId flow, long seq, DeliveryOutcome result) {
    Leased with(DeliveryOutcome end) {
      return new Leased(event, flow, seq, end);
    }
  }

  private record Key(FlowId flow, long seq) {}

  private record Lease(String claim, Instant until, Map<Key, Leased> events) {}

  public void add(String claim, Instant until, Leased event) {
    var lease =
        byClaim.computeIfAbsent(claim, ignored -> new Lease(claim, until, new LinkedHashMap<>()));
    lease.events.put(new Key(event.flow, event.seq), event);
    byFlow.put(event.flow, lease);
  }

  /** The events of a claim; none if its lease has ended. */
  public List<Leased> events(String claim) {
    var lease = byClaim.get(claim);
    return lease == null ? List.of() : List.copyOf(lease.events.values());
  }

  /** Ends a claim's lease and returns its events. */
  public List<Leased> end(String claim) {
    var events = events(claim);
    byClaim.remove(claim);
    events.forEach(event -> byFlow.remove(event.flow));
    return events;
  }

  /** Records a Kafka reader's result for the events that are leased, and returns their claims. */
  public Set<String> noteResult(List<OutboxEntry> entries, DeliveryOutcome result) {
    Set<String> claims = new HashSet<>();
    for (var entry : entries) {
      var lease = byFlow.get(entry.flowId());
      var key = new Key(entry.flowId(), entry.seq());
      if (lease != null
          && lease.events.computeIfPresent(key, (ignored, e) -> e.with(result)) != null) {
        claims.add(lease.claim);
      }
    }
    return claims;
  }

  /** When a flow's lease expires, if it has one. */
  public Optional<Instant> until(FlowId flow) {
    return Optional.ofNullable(byFlow.get(flow)).map(Lease::until);
  }

  public boolean holds(FlowId flow, long seq) {
    var lease = byFlow.get(flow);
    return lease != null && lease.events.containsKey(new Key(flow, seq));
  }

  public List<String> claims() {
    return byClaim.keySet().stream().sorted().toList();
  }

  public List<String> expired(Instant now) {
    return byClaim.values().stream().filter(l -> !l.until.isAfter(now)).map(Lease::claim).toList();
  }

  public Stream<Instant> deadlines() {
    return byClaim.values().stream().map(Lease::until);
  }
}
