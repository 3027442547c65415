package dev.inorder.producer.store;

import ch.qos.logback.core.filter.Filter;
import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.Advance;
import dev.inorder.producer.AdvanceOutcome;
import dev.inorder.producer.AdvanceOutcome.Committed;
import dev.inorder.producer.Flow;
import dev.inorder.producer.FlowReport;
import dev.inorder.producer.Flows;
import dev.inorder.producer.Situation;
import dev.inorder.types.FlowType;
import dev.inorder.types.store.FlowTypeTable;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** The flows in producer.db. */
public final class SqlFlows implements Flows {
  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;

  public SqlFlows(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
  }

  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    return database.write(tx -> advance(tx, requests, room));
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return database.read(view -> find(view, flow));
  }

  @Override
  public Optional<Situation> situation(FlowId flow) {
    return database.read(view -> situation(view, types, flow));
  }

  @Override
  public List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return database.read(view ->
        FlowTable.list(view, filter, behind, limit).stream()
            .map(flow -> report(view, flow))
            .toList());
  }

  private List<AdvanceOutcome> advance(Transaction tx, List<Advance> requests, int room) {
    var now = clock.instant();
    var lookup = types.in(tx);
    return inTurn(requests, room, (request, left) -> advance(tx, lookup, request, left, now));
  }

  /** Decides on each with the room that those before it have left. */
  static List<AdvanceOutcome> inTurn(
      List<Advance> requests, int room, BiFunction<Advance, Integer, AdvanceOutcome> decide) {
    List<AdvanceOutcome> outcomes = new ArrayList<>(requests.size());
    int left = room;
    for (var request : requests) {
      var outcome = decide.apply(request, left);
      left -= outcome instanceof Committed ? 1 : 0;
      outcomes.add(outcome);
    }
    return outcomes;
  }

  private static AdvanceOutcome advance(
      Transaction tx, FlowTypeTable.Lookup types, Advance request, int room, Instant now) {
    var event = request.event();
    var recorded = RecordedEvent.find(tx, event);
    var flow = FlowTable.find(tx, event.flowId()).orElseGet(() -> Flow.unknown(event.flowId()));
    var outcome =
        RecordedEvent.decide(
            recorded, known -> flow.decide(request, types.of(event.kind()), known, room));
    if (outcome instanceof Committed step) {
      types.markUsed(event.kind());
      FlowTable.move(tx, step.flow());
      OutboxTable.append(tx, step, now);
    }
    return outcome;
  }

  /** A flow, unless neither side is known to have anything of it. */
  static Optional<FlowReport> find(Snapshot view, FlowId id) {
    var report = report(view, FlowTable.find(view, id).orElseGet(() -> Flow.unknown(id)));
    return report.isKnown() ? Optional.of(report) : Optional.empty();
  }

  static Optional<Situation> situation(Snapshot view, FlowTypeTable types, FlowId id) {
    return find(view, id)
        .map(report ->
            new Situation(
                report,
                types
                    .find(view, report.flow().type())
                    .map(FlowType::shape)
                    .orElse(FlowShape.STREAM),
                report.applied() == report.flow().seq()
                    ? Optional.empty()
                    : OutboxTable.findStep(view, id, report.applied() + 1)
                        .map(Situation.NextStep::of)));
  }

  private static FlowReport report(Snapshot view, Flow flow) {
    long accepted =
        OutboxTable.firstToSend(view, flow.id()).map(first -> first - 1).orElse(flow.seq());
    long ahead = AheadTable.applied(view, flow.id());
    var applied = FlowTable.applied(view, flow.id());
    long consumerSeq = Math.max(applied.seq(), ahead);
    return new FlowReport(
        flow,
        accepted,
        // What the consumer applied at a place of which it refused our step is not that step.
        Math.min(consumerSeq, accepted),
        ahead,
        applied.at(),
        QuarantineTable.findFirst(view, flow.id()),
        StallTable.find(view, flow.id()),
        DivergedTable.find(view, flow.id()),
        new FlowReport.Exceptions(
            VoidedTable.seqs(view, flow.id()),
            AcknowledgedTable.seqs(view, flow.id()),
            consumerSeq));
  }
}
