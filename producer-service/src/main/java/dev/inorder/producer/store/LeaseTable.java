package dev.inorder.producer.store;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.TextArray;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.OutboxEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The table {@code dispatch_lease}, as one transaction sees and changes it. */
final class LeaseTable {
  private static final String LIST =
      """
      SELECT claim, event.* FROM dispatch_lease, unnest(event_ids, flow_ids, seqs, deferred) AS event
      WHERE claim = ANY (?1::text[])\
      """;
  private static final String PUT =
      """
      INSERT INTO dispatch_lease VALUES (?1, ?2::text[], ?3::text[], ?4::bigint[], ?5::bigint[])
      ON CONFLICT (claim) DO UPDATE SET deferred = excluded.deferred\
      """;
  private static final String REMOVE = "DELETE FROM dispatch_lease WHERE claim = ?";
  private static final String HAS_FLOW =
      "SELECT 1 FROM dispatch_lease WHERE claim = ANY (?1::text[]) AND ?2 = ANY (flow_ids)";

  private final Transaction tx;
  private final Map<LeaseId, List<Leased>> leases = new LinkedHashMap<>();
  private final Map<FlowId, Holder> holders = new HashMap<>();

  /**
   * An event in a claim.
   *
   * @param isDeferred whether the consumer deferred it before its relay reported
   */
  record Leased(EventId event, FlowId flow, long seq, boolean isDeferred) {
    static Leased of(OutboxEntry entry) {
      return new Leased(entry.eventId(), entry.flowId(), entry.seq(), false);
    }
  }

  private record Holder(LeaseId lease, Set<Long> seqs) {}

  LeaseTable(Transaction tx, List<String> claims) {
    this.tx = tx;
    if (!claims.isEmpty()) {
      tx.list(LIST, row -> Map.entry(row.text(1), leased(row)), new TextArray(claims)).stream()
          .collect(groupingBy(Map.Entry::getKey, mapping(Map.Entry::getValue, toList())))
          .forEach((claim, events) -> add(LeaseId.parse(claim).orElseThrow(), events));
    }
  }

  static boolean hasFlow(Snapshot view, List<String> claims, FlowId flow) {
    return view.find(HAS_FLOW, _ -> true, new TextArray(claims), flow.value()).isPresent();
  }

  List<LeaseId> ids() {
    return List.copyOf(leases.keySet());
  }

  /** When a flow's lease expires, if it has one. */
  Optional<Instant> until(FlowId flow) {
    return Optional.ofNullable(holders.get(flow)).map(holder -> holder.lease.until());
  }

  boolean holds(FlowId flow, long seq) {
    var holder = holders.get(flow);
    return holder != null && holder.seqs.contains(seq);
  }

  /** Adds events to a lease, in memory until {@link #write}. */
  void add(LeaseId lease, List<Leased> events) {
    for (var event : events) {
      leases.computeIfAbsent(lease, _ -> new ArrayList<>()).add(event);
      holders
          .computeIfAbsent(event.flow, _ -> new Holder(lease, new HashSet<>()))
          .seqs
          .add(event.seq);
    }
  }

  void write(LeaseId lease) {
    var events = leases.getOrDefault(lease, List.of());
    tx.defer(
        PUT,
        lease.text(),
        TextArray.of(events, each -> each.event.value()),
        TextArray.of(events, each -> each.flow.value()),
        events.stream().mapToLong(Leased::seq).toArray(),
        events.stream().mapToLong(each -> each.isDeferred ? 1 : 0).toArray());
  }

  /** Ends a lease and returns its events; none if it has ended before. */
  List<Leased> end(LeaseId lease) {
    var events = leases.remove(lease);
    if (events == null) {
      return List.of();
    }
    events.forEach(event -> holders.remove(event.flow));
    tx.defer(REMOVE, lease.text());
    return events;
  }

  /** Notes that the consumer deferred these events, where they are leased. */
  void markDeferred(Set<EventId> deferred) {
    leases.forEach((lease, events) -> {
      if (events.stream().anyMatch(each -> deferred.contains(each.event))) {
        events.replaceAll(each ->
            deferred.contains(each.event)
                ? new Leased(each.event, each.flow, each.seq, true)
                : each);
        write(lease);
      }
    });
  }

  private static Leased leased(Row row) {
    return new Leased(
        new EventId(row.text(2)), new FlowId(row.text(3)), row.integer(4), row.integer(5) == 1);
  }
}
