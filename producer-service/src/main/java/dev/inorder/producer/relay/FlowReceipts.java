package dev.inorder.producer.relay;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.Leases.Leased;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The receipts of one flow in a relay's report.
 *
 * @param leased the events whose lease the report ends, each with its result
 * @param accepted the events that the consumer has, leased or not
 * @param deferred the events that the consumer did not take from a Kafka reader
 */
public record FlowReceipts(
    List<Leased> leased, List<OutboxEntry> accepted, List<OutboxEntry> deferred) {

  /** Groups a report, given the events of its lease. A missing receipt counts as returned. */
  public static Map<FlowId, FlowReceipts> of(
      Report report, Outbox.StoredReceipts kept, List<Leased> leased) {
    var ends = ends(report, kept);
    Map<FlowId, FlowReceipts> flows = new LinkedHashMap<>();
    for (var event : leased) {
      var end = ends.getOrDefault(event.event(), DeliveryOutcome.RETURNED);
      in(flows, event.flow()).leased.add(end == DeliveryOutcome.SENT ? event : event.with(end));
    }
    kept.delivered().forEach(entry -> in(flows, entry.flowId()).accepted.add(entry));
    kept.refused().forEach(refused -> in(flows, refused.entry().flowId()));
    if (report.claim().isEmpty()) {
      kept.named().stream()
          .filter(entry -> ends.get(entry.eventId()) == DeliveryOutcome.DEFERRED)
          .forEach(entry -> in(flows, entry.flowId()).deferred.add(entry));
    }
    return flows;
  }

  /** A receipt that does not fit what was committed counts as deferred. */
  private static Map<EventId, DeliveryOutcome> ends(Report report, Outbox.StoredReceipts kept) {
    Map<EventId, DeliveryOutcome> ends = new HashMap<>();
    for (var receipt : report.receipts()) {
      ends.put(
          receipt.eventId(),
          switch (receipt) {
            case Receipt.Delivered ignored -> DeliveryOutcome.DELIVERED;
            case Receipt.Sent ignored -> DeliveryOutcome.SENT;
            case Receipt.Returned ignored -> DeliveryOutcome.RETURNED;
            case Receipt.Quarantine ignored -> DeliveryOutcome.RETURNED;
            case Receipt.Deferred ignored -> DeliveryOutcome.DEFERRED;
          });
    }
    kept.leftOut().forEach(receipt -> ends.put(receipt.eventId(), DeliveryOutcome.DEFERRED));
    return ends;
  }

  private static FlowReceipts in(Map<FlowId, FlowReceipts> flows, FlowId flow) {
    return flows.computeIfAbsent(
        flow, ignored -> new FlowReceipts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
  }

  boolean hasProgress() {
    return !accepted.isEmpty()
        || leased.stream().anyMatch(each -> each.result() == DeliveryOutcome.DELIVERED);
  }

  DeliveryOutcome worst() {
    return leased.stream().map(Leased::result).max(Comparator.naturalOrder()).orElseThrow();
  }

  Set<EventId> sent() {
    var sent = leased.stream().filter(each -> each.result() == DeliveryOutcome.SENT);
    return sent.map(Leased::event).collect(toSet());
  }

  long lastSeq() {
    return leased.stream().mapToLong(Leased::seq).max().orElseThrow();
  }
}
