package dev.inorder.producer.relay.postgres;

import dev.inorder.event.FlowId;
import dev.inorder.producer.relay.DispatchPolicy;
import dev.inorder.producer.relay.DispatchPolicy.Outcome;
import dev.inorder.producer.relay.FlowReceipts;
import dev.inorder.producer.relay.Leases.Leased;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.Report;
import dev.inorder.producer.relay.Retries;
import dev.inorder.producer.relay.postgres.TurnTable.Turn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Reads the turns of flows on PostgreSQL, asks {@link DispatchPolicy}, and writes its outcomes. */
record Settlement(Schedule schedule, DispatchPolicy policy) {
  void expireLeases() {
    for (var claim :
        schedule.leases.expired(schedule.isClockSetBack() ? Instant.MAX : schedule.now)) {
      var flows = schedule.leases.end(claim).stream().map(Leased::flow).distinct().toList();
      settle(flows, turn -> policy.afterExpiry(turn.retries()));
    }
  }

  void report(Report report, Outbox.Kept kept) {
    var leased = report.claim().map(schedule.leases::end).orElseGet(List::of);
    var flows = FlowReceipts.of(report, kept, leased);
    schedule.leases.markDeferred(
        flows.values().stream().flatMap(receipts -> receipts.deferred().stream()).toList());
    settle(flows.keySet(), turn -> decide(turn, Objects.requireNonNull(flows.get(turn.flow()))));
  }

  void recall(Set<FlowId> flows) {
    settle(flows, turn -> policy.afterRelease(turn.retries()));
  }

  private Outcome decide(Turn turn, FlowReceipts receipts) {
    return policy.afterReport(
        turn.retries(),
        receipts,
        entry ->
            entry.seq() <= turn.sentThrough()
                && !entry.accepted()
                && !receipts.accepted().contains(entry));
  }

  private void settle(Collection<FlowId> flows, Function<Turn, Outcome> decision) {
    var stored = schedule.turns.findAll(flows);
    List<Turn> next = new ArrayList<>();
    for (var flow : flows) {
      var turn = stored.getOrDefault(flow, new Turn(flow, schedule.now, Retries.NONE));
      var outcome = decision.apply(turn);
      var retries = outcome.retries();
      switch (outcome) {
        // A flow without a turn has nothing else behind the cursor, so it needs none.
        case DispatchPolicy.Unchanged ignored when !stored.containsKey(flow) -> {}
        case DispatchPolicy.Accepted ignored when !stored.containsKey(flow) -> {}
        case DispatchPolicy.Unchanged ignored ->
            next.add(new Turn(flow, turn.readyAt(), retries, turn.inFlight(), turn.sentThrough()));
        case DispatchPolicy.Accepted ignored -> next.add(schedule.next(flow, retries));
        case DispatchPolicy.Ready ignored -> next.add(schedule.next(flow, retries));
        case DispatchPolicy.InFlight(var ignored, var until, var events, long seq) ->
            next.add(new Turn(flow, until, retries, 0, seq));
        case DispatchPolicy.BackingOff(var ignored, var until) ->
            next.add(new Turn(flow, until, retries));
      }
    }
    schedule.turns.settle(next, schedule.now);
  }
}
