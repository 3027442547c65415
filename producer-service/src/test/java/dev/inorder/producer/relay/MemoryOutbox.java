package dev.inorder.producer.relay;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.model.FlowReport.Quarantined;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.model.OperatorAction.OutboxAction;
import dev.inorder.producer.model.OperatorAction.Released;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Outbox.StoredReceipts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** An outbox that keeps nothing on any disk and passes the contract of those that do. */
public final class MemoryOutbox implements Outbox {
  private static final int NEVER = -1;

  private final List<OutboxEntry> entries = new ArrayList<>();
  private final Map<EventId, Integer> indexes = new HashMap<>();
  private final List<OperatorAction> redeliveries = new ArrayList<>();
  private int untilFailure = NEVER;

  /** Commits an event. */
  public synchronized void commit(Event event) {
    indexes.put(event.eventId(), entries.size());
    entries.add(
        new OutboxEntry(
            entries.size() + 1,
            event.eventId(),
            event.flowId(),
            event.seq(),
            event.body(),
            Optional.empty(),
            false,
            Optional.empty(),
            new OutboxEntry.Times(Optional.empty(), Optional.empty()),
            Optional.empty(),
            false));
  }

  /** Has one question for what is to send fail, after so many that do not. */
  public synchronized void failAfter(int questions) {
    untilFailure = questions;
  }

  public synchronized void failNoMore() {
    untilFailure = NEVER;
  }

  @Override
  public synchronized Optional<OutboxEntry> find(EventId event) {
    return Optional.ofNullable(indexes.get(event)).map(entries::get);
  }

  @Override
  public synchronized List<OutboxEntry> listBySeq(FlowId flow, long afterSeq, int limit) {
    return entries.stream()
        .filter(entry -> entry.flowId().equals(flow) && entry.seq() > afterSeq)
        .limit(limit)
        .toList();
  }

  @Override
  public synchronized List<OutboxEntry> list(Filter filter, long after, int limit) {
    return entries.stream()
        .filter(entry -> entry.position() > after)
        .filter(entry -> filter.flow().map(entry.flowId()::equals).orElse(true))
        .filter(entry -> shows(filter.which(), entry))
        .limit(limit)
        .toList();
  }

  @Override
  public synchronized List<OutboxEntry> toSend(long after, int limit) {
    return toSend(entry -> entry.position() > after, limit);
  }

  @Override
  public synchronized List<OutboxEntry> toSend(FlowId flow, int limit) {
    return toSend(entry -> entry.flowId().equals(flow), limit);
  }

  @Override
  public synchronized long skip(long after, Set<FlowId> flows) {
    var next = toSend(entry -> entry.position() > after && !flows.contains(entry.flowId()), 1);
    return next.isEmpty() ? entries.size() : next.getFirst().position() - 1;
  }

  @Override
  public synchronized List<FlowId> quarantinedFlows() {
    var flows = new LinkedHashSet<FlowId>();
    entries.stream()
        .filter(entry -> entry.quarantined().isPresent())
        .forEach(entry -> flows.add(entry.flowId()));
    return List.copyOf(flows);
  }

  @Override
  public synchronized long countToSend() {
    return entries.stream().filter(entry -> !entry.accepted()).count();
  }

  @Override
  public synchronized StoredReceipts keep(List<Receipt> receipts, Instant now) {
    long before = countToSend();
    var named =
        receipts.stream()
            .map(Receipt::eventId)
            .distinct()
            .flatMap(id -> find(id).stream())
            .toList();
    List<OutboxEntry> delivered = new ArrayList<>();
    List<QuarantinedEvent> refused = new ArrayList<>();
    List<Receipt> leftOut = new ArrayList<>();
    for (var receipt : receipts) {
      var entry = find(receipt.eventId());
      if (!keep(receipt, now)) {
        leftOut.add(receipt);
      } else if (receipt instanceof Receipt.Delivered) {
        delivered.add(entry.orElseThrow());
      } else if (receipt instanceof Receipt.Quarantine(var eventId, var reason)) {
        refused.add(new QuarantinedEvent(entry.orElseThrow(), reason));
      }
    }
    return new StoredReceipts(
        leftOut, Math.toIntExact(before - countToSend()), delivered, refused, named);
  }

  @Override
  public synchronized Optional<Released> redeliver(EventId event, Signature by, Instant now) {
    return find(event)
        .map(entry -> {
          replace(entry, false, Optional.empty());
          redeliveries.addFirst(
              new OperatorAction(
                  redeliveries.size() + 1, now, entry.flowId(), event, by, OutboxAction.REDELIVER));
          return new Released(entry, by, OutboxAction.REDELIVER);
        });
  }

  @Override
  public synchronized List<OperatorAction> redeliveries(
      Optional<FlowId> flow, long before, int limit) {
    return redeliveries.stream()
        .filter(act -> act.position() < before)
        .filter(act -> flow.map(act.flow()::equals).orElse(true))
        .limit(limit)
        .toList();
  }

  private static boolean shows(Which which, OutboxEntry entry) {
    return switch (which) {
      case ALL -> true;
      case ACCEPTED -> entry.accepted();
      case TO_SEND -> !entry.accepted();
      case QUARANTINED -> entry.quarantined().isPresent();
    };
  }

  private boolean keep(Receipt receipt, Instant now) {
    return switch (receipt) {
      case Receipt.Delivered(var event, var digest) ->
          find(event)
              .filter(entry -> entry.digest().equals(digest))
              .map(entry -> replace(entry, true, Optional.empty()))
              .isPresent();
      case Receipt.Quarantine(var event, var reason) ->
          find(event)
              .filter(entry -> !entry.accepted())
              .map(entry -> replace(entry, false, Optional.of(since(entry, reason.word(), now))))
              .isPresent();
      case Receipt.Deferred ignored -> true;
      case Receipt.Returned ignored -> true;
      case Receipt.Sent ignored -> true;
    };
  }

  private static Quarantined since(OutboxEntry entry, String reason, Instant now) {
    var since = entry.quarantined().map(Quarantined::since).orElse(now);
    long refusals = entry.quarantined().map(Quarantined::refusals).orElse(0L) + 1;
    return new Quarantined(entry.eventId(), entry.seq(), reason, since, now, refusals);
  }

  private OutboxEntry replace(
      OutboxEntry entry, boolean accepted, Optional<Quarantined> quarantined) {
    var replaced =
        new OutboxEntry(
            entry.position(),
            entry.eventId(),
            entry.flowId(),
            entry.seq(),
            entry.body(),
            entry.trace(),
            accepted,
            quarantined,
            entry.times(),
            Optional.empty(),
            false);
    entries.set(Math.toIntExact(entry.position()) - 1, replaced);
    return replaced;
  }

  private List<OutboxEntry> toSend(Predicate<OutboxEntry> which, int limit) {
    if (untilFailure != NEVER && untilFailure-- == 0) {
      throw new StorageUnavailable("made to fail");
    }
    Stream<OutboxEntry> found = entries.stream().filter(entry -> !entry.accepted()).filter(which);
    return found.limit(limit).toList();
  }
}
