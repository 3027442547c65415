package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Ledger;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.Violations;
import dev.inorder.flowtypes.retention.DeletionStore.Erasure;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.flowtypes.retention.Hold;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowReport.DeletedHistory;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.storage.Snapshot;
import dev.inorder.types.FlowType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads how far a flow has come, from all tables that know something about it. */
public final class SqlFlowReports {

  /** One query, since most flows have neither. */
  private static final String HAS_BASE_OR_ERASURE =
      "SELECT 1 FROM flow_base WHERE flow_id = ?1 UNION ALL SELECT 1 FROM erasure WHERE flow_id = ?1";

  private SqlFlowReports() {}

  /** A flow, unless neither side is known to have anything of it. */
  public static Optional<FlowReport> find(Snapshot view, FlowTypeTable types, FlowId id) {
    var report = report(view, types, FlowTable.find(view, id).orElseGet(() -> Flow.unknown(id)));
    return report.isKnown() ? Optional.of(report) : Optional.empty();
  }

  public static Optional<FlowSituation> situation(Snapshot view, FlowTypeTable types, FlowId id) {
    return find(view, types, id).map(report -> situation(view, types, report));
  }

  private static FlowSituation situation(Snapshot view, FlowTypeTable types, FlowReport report) {
    var type = types.find(view, report.flow().type());
    var next =
        report.applied() == report.flow().seq()
            ? Optional.<OutboxEntry>empty()
            : OutboxTable.findStep(view, report.flow().id(), report.applied() + 1);
    return new FlowSituation(
        report,
        type.map(FlowType::shape).orElse(FlowShape.STREAM),
        type.flatMap(report.flow()::timeoutIn),
        next.map(FlowSituation.NextStep::of),
        next.filter(ignored -> report.progress() == Progress.BLOCKED)
            .flatMap(OutboxEntry::intact)
            .flatMap(event -> type.flatMap(rules -> Violations.of(event, rules))),
        UnhandledTable.find(view, report.flow().id()));
  }

  public static FlowReport report(Snapshot view, FlowTypeTable types, Flow stored) {
    // A due time outlives a timeout that is removed from the definition.
    boolean isTimed =
        stored.dueAt().isPresent()
            && types.find(view, stored.type()).flatMap(stored::timeoutIn).isPresent();
    var flow = isTimed ? stored : stored.withDueAt(Optional.empty());
    long accepted =
        OutboxTable.firstToSend(view, flow.id()).map(first -> first - 1).orElse(flow.seq());
    long ahead = AheadTable.applied(view, flow.id());
    var applied = FlowTable.applied(view, flow.id());
    long consumerSeq = Math.max(applied.seq(), ahead);
    var report =
        new FlowReport(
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
                consumerSeq),
            SqlReaderProgress.of(view, flow),
            true,
            DeletedHistory.NOTHING);
    return report.with(deleted(view, report));
  }

  /** What is gone of a flow, given how far its consumers have come. */
  private static DeletedHistory deleted(Snapshot view, FlowReport report) {
    var flow = report.flow().id();
    if (!view.exists(HAS_BASE_OR_ERASURE, flow.value())) {
      return DeletedHistory.NOTHING;
    }
    var erasure = ErasureTable.find(view, flow);
    return new DeletedHistory(
        FlowBaseTable.find(view, flow).map(FlowBaseTable.NumberedBase::base),
        erasure.map(Erasure::seq),
        erasure.map(own -> holds(view, report, own)).orElse(List.of()));
  }

  /** A consumer applies an erasure only when it has removed the payloads. */
  private static List<Hold> holds(Snapshot view, FlowReport report, Erasure erasure) {
    List<Hold> holds = new ArrayList<>();
    if (!report.has(Ledger.APPLIED, erasure.seq())) {
      holds.add(Hold.By.RELAY.hold());
    }
    SqlReaderProgress.ofErasure(view, report.flow()).stream()
        .filter(reader ->
            reader.applied() < erasure.seq() || reader.acknowledged().contains(erasure.seq()))
        .forEach(reader -> holds.add(new Hold(Hold.By.READER, reader.name())));
    if (!erasure.isDone()) {
      holds.add(Hold.By.PRODUCER.hold());
    }
    return holds;
  }
}
