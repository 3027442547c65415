package dev.inorder.producer.store;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.dispatch.Dispatch;
import dev.inorder.producer.dispatch.End;
import dev.inorder.producer.dispatch.Report;
import dev.inorder.producer.dispatch.Retries;
import dev.inorder.producer.store.LeaseTable.Leased;
import dev.inorder.producer.store.TurnTable.Turn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Decides on PostgreSQL when flows are next claimed, after reports and expired leases. */
record Settlement(Schedule schedule, RandomGenerator random) {
  void expireLeases() {
    for (var lease : schedule.leases.ids()) {
      if (lease.isOver(schedule.now)) {
        var flows = schedule.leases.end(lease).stream().map(Leased::flow).distinct().toList();
        var turns = schedule.turns.findAll(flows);
        settle(
            flows.stream()
                .map(flow -> {
                  var before = retries(turns, flow).attempted();
                  return after(flow, before.onExpiry(), before.expired(), 0);
                })
                .toList());
      }
    }
  }

  void report(Report report, Outbox.Kept kept) {
    var ends = End.of(report, kept);
    var leased =
        report.claim().flatMap(LeaseId::parse).map(schedule.leases::end).orElseGet(List::of);
    Map<FlowId, End> worst = new LinkedHashMap<>();
    Map<FlowId, Long> last = new HashMap<>();
    for (var event : leased) {
      var end = ends.getOrDefault(event.event(), End.RETURNED);
      worst.merge(
          event.flow(), end == End.SENT && event.isDeferred() ? End.DEFERRED : end, End::and);
      last.merge(event.flow(), event.seq(), Math::max);
    }
    var deferred = report.claim().isPresent() ? List.<OutboxEntry>of() : hearDeferred(ends);
    var delivered = kept.delivered().stream().map(OutboxEntry::flowId).collect(toSet());
    Set<FlowId> flows = new LinkedHashSet<>(worst.keySet());
    flows.addAll(kept.changed());
    deferred.forEach(entry -> flows.add(entry.flowId()));
    var turns = schedule.turns.findAll(flows);
    var bounced = bounced(deferred, turns);

    List<Turn> next = new ArrayList<>();
    for (var flow : flows) {
      var end = worst.get(flow);
      var turn = turns.get(flow);
      var before = end == null ? retries(turns, flow) : retries(turns, flow).attempted().reported();
      var retries = delivered.contains(flow) ? Retries.NONE : before;
      if (end != null && (end != End.DELIVERED || turn != null)) {
        next.add(after(flow, end, retries, last.getOrDefault(flow, 0L)));
      } else if (bounced.contains(flow)) {
        next.add(after(flow, End.DEFERRED, retries, 0));
      } else if (turn != null) {
        next.add(new Turn(flow, turn.readyAt(), retries, turn.inFlight(), turn.sentThrough()));
      }
    }
    settle(next);
  }

  /** Ends the flows' backoff and their wait for Kafka. */
  void recall(Set<FlowId> flows) {
    var turns = schedule.turns.findAll(flows);
    settle(flows.stream().map(flow -> schedule.next(flow, retries(turns, flow))).toList());
  }

  /** The events that the consumer deferred after they came through Kafka. */
  private List<OutboxEntry> hearDeferred(Map<EventId, End> ends) {
    var events = ends.keySet().stream().filter(event -> ends.get(event) == End.DEFERRED).toList();
    if (events.isEmpty()) {
      return List.of();
    }
    schedule.leases.markDeferred(Set.copyOf(events));
    return List.copyOf(OutboxTable.findAll(schedule.tx, events).values());
  }

  /** The flows that were waiting for one of those events. */
  private static Set<FlowId> bounced(List<OutboxEntry> deferred, Map<FlowId, Turn> turns) {
    return deferred.stream()
        .filter(entry -> {
          var turn = turns.get(entry.flowId());
          return !entry.accepted() && turn != null && entry.seq() <= turn.sentThrough();
        })
        .map(OutboxEntry::flowId)
        .collect(toSet());
  }

  private Turn after(FlowId flow, End end, Retries retries, long lastSeq) {
    var now = schedule.now;
    return switch (end) {
      case DELIVERED, RETURNED -> new Turn(flow, now, retries);
      case SENT -> new Turn(flow, now.plus(Dispatch.ON_THE_ROAD), retries, 0, lastSeq);
      case DEFERRED -> new Turn(flow, now.plus(retries.failed().backoff(random)), retries.failed());
    };
  }

  private void settle(List<Turn> turns) {
    schedule.turns.settle(turns, schedule.now);
  }

  private static Retries retries(Map<FlowId, Turn> turns, FlowId flow) {
    return Optional.ofNullable(turns.get(flow)).map(Turn::retries).orElse(Retries.NONE);
  }
}
