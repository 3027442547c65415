package dev.inorder.producer.relay.postgres;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.DeliveryOutcome;
import dev.inorder.producer.relay.Leases;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/** The table {@code dispatch_lease}, as one transaction sees and changes it. */
final class LeaseTable extends Leases {
  private static final String LIST =
      """
      SELECT claim, event.* FROM dispatch_lease, unnest(event_ids, flow_ids, seqs, deferred) AS event (event_id, flow_id, seq, is_deferred)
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

  LeaseTable(Transaction tx, List<String> claims) {
    this.tx = tx;
    if (!claims.isEmpty()) {
      tx
          .list(LIST, row -> Map.entry(row.text("claim"), leased(row)), new TextArray(claims))
          .stream()
          .collect(groupingBy(Map.Entry::getKey, mapping(Map.Entry::getValue, toList())))
          .forEach((claim, events) -> {
            var until = LeaseId.parse(claim).orElseThrow().until();
            events.forEach(event -> add(claim, until, event));
          });
    }
  }

  static boolean hasFlow(Snapshot view, List<String> claims, FlowId flow) {
    return view.exists(HAS_FLOW, new TextArray(claims), flow.value());
  }

  /** Stores a lease, which is only in memory until then. */
  void write(String claim) {
    var events = events(claim);
    tx.defer(
        PUT,
        claim,
        TextArray.of(events, each -> each.event().value()),
        TextArray.of(events, each -> each.flow().value()),
        events.stream().mapToLong(Leased::seq).toArray(),
        events.stream()
            .mapToLong(each -> each.result() == DeliveryOutcome.DEFERRED ? 1 : 0)
            .toArray());
  }

  @Override
  public List<Leased> end(String claim) {
    var events = super.end(claim);
    if (!events.isEmpty()) {
      tx.defer(REMOVE, claim);
    }
    return events;
  }

  /** Stores that a Kafka reader deferred these events, where they are still leased. */
  void markDeferred(List<OutboxEntry> deferred) {
    noteResult(deferred, DeliveryOutcome.DEFERRED).forEach(this::write);
  }

  private static Leased leased(Row row) {
    var result = row.integer("is_deferred") == 1 ? DeliveryOutcome.DEFERRED : DeliveryOutcome.SENT;
    return new Leased(
        new EventId(row.text("event_id")),
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        result);
  }

  /** The id of a claim, which says itself when its lease is over. */
  record LeaseId(String text, Instant until) {
    private static final Pattern TEXT = Pattern.compile("(\\d{1,15})-[0-9a-f-]{36}");

    static LeaseId until(Instant until) {
      return parse(until.toEpochMilli() + "-" + UUID.randomUUID()).orElseThrow();
    }

    /** The id that a relay names, if it was given here. */
    static Optional<LeaseId> parse(String text) {
      var parts = TEXT.matcher(text);
      return parts.matches()
          ? Optional.of(new LeaseId(text, Instant.ofEpochMilli(Long.parseLong(parts.group(1)))))
          : Optional.empty();
    }

    boolean isOver(Instant now) {
      return !until.isAfter(now);
    }
  }
}
