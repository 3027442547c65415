package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Ledger;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.Violations;
import dev.inorder.flowtypes.retention.Cut.Hold;
import dev.inorder.flowtypes.retention.DeletionStore.Erasure;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowReport.DeletedHistory;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.Reader.ReaderProgress;
import dev.inorder.storage.Snapshot;
import dev.inorder.types.FlowType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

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
    var flow =
        stored.withDueAt(
            stored
                .dueAt()
                .filter(ignored ->
                    types.find(view, stored.type()).flatMap(stored::timeoutIn).isPresent()));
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
        FlowBaseTable.find(view, flow).map(FlowBaseTable.Stored::base),
        erasure.map(Erasure::seq),
        erasure.map(own -> holds(view, report, own)).orElse(List.of()));
  }

  /** A consumer applies an erasure only when it has removed the payloads. */
  private static List<Hold> holds(Snapshot view, FlowReport report, Erasure erasure) {
    List<Hold> holds = new ArrayList<>();
    if (!report.has(Ledger.APPLIED, erasure.seq())) {
      holds.add((SqlTypedEventHold.defersDeletions(view) ? Hold.By.UPGRADE : Hold.By.RELAY).hold());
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

  /** Derives each reader's progress in one flow from its high-water mark and its list of flows. */
  public static final class SqlReaderProgress {
    private final Snapshot view;
    private final Flow flow;
    private final Map<Long, Long> numbers = new HashMap<>();

    private SqlReaderProgress(Snapshot view, Flow flow) {
      this.view = view;
      this.flow = flow;
    }

    /**
     * Of the readers that read the flow: their filter matches, and it has an event after their
     * start.
     */
    public static List<ReaderProgress> of(Snapshot view, Flow flow) {
      return flow.type()
          .map(type ->
              new SqlReaderProgress(view, flow)
                  .among(
                      ReaderTable.all(view).stream()
                          .filter(reader -> reader.filter().matches(type))))
          .orElse(List.of());
    }

    /**
     * Of every database that may have the flow's payloads, including copies and readers that have
     * dropped its type.
     */
    static List<ReaderProgress> ofErasure(Snapshot view, Flow flow) {
      return new SqlReaderProgress(view, flow)
          .among(
              ReaderTable.allWithCopies(view).stream()
                  .filter(reader -> flow.type().filter(reader.pastTypes()::matches).isPresent()));
    }

    private List<ReaderProgress> among(Stream<Reader> candidates) {
      var readers =
          candidates.filter(reader -> numberOf(flow.seq()) > reader.start().number()).toList();
      if (readers.isEmpty()) {
        return List.of();
      }
      var behind = ReaderFlowTable.ofFlow(view, flow.id());
      var decisions = ReaderFlowTable.decisions(view, flow.id());
      return readers.stream()
          .map(
              reader -> progress(reader, Optional.ofNullable(behind.get(reader.name())), decisions))
          .toList();
    }

    private ReaderProgress progress(
        Reader reader, Optional<BehindFlow> behind, List<ReaderFlowTable.Decided> decisions) {
      long seq =
          FeedRunTable.last(flow.seq(), each -> numberOf(each) <= reader.progress().proven());
      // A reader that started midway has none of the flow until it has met a later event.
      long read = seq > 0 && numberOf(seq) > reader.start().number() ? seq : 0;
      long accepted = Math.min(read, behind.map(BehindFlow::accepted).orElse(read));
      long applied = Math.min(accepted, behind.map(BehindFlow::applied).orElse(read));
      Function<String, List<Long>> seqs =
          act ->
              decisions.stream()
                  .filter(each -> each.reader().equals(reader.name()) && each.act().equals(act))
                  .map(ReaderFlowTable.Decided::seq)
                  .toList();
      return new ReaderProgress(
          reader.name(),
          accepted,
          applied,
          behind.filter(BehindFlow::isStalled),
          seqs.apply(ReaderProgress.VOID),
          seqs.apply(ReaderProgress.ACKNOWLEDGE));
    }

    /** No reader counts as having an event whose row was manually deleted. */
    private long numberOf(long seq) {
      long number =
          numbers.computeIfAbsent(seq, ignored -> FeedRunTable.numberOf(view, flow.id(), seq));
      return number == 0 ? Long.MAX_VALUE : number;
    }
  }
}
