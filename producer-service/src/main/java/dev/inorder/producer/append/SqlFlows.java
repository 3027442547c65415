package dev.inorder.producer.append;

import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.Violations;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.inspect.FlowReport;
import dev.inorder.producer.inspect.Situation;
import dev.inorder.producer.outbox.OutboxEntry;
import dev.inorder.producer.outbox.OutboxTable;
import dev.inorder.producer.outbox.QuarantineTable;
import dev.inorder.producer.progress.AheadTable;
import dev.inorder.producer.progress.DivergedTable;
import dev.inorder.producer.progress.StallTable;
import dev.inorder.producer.progress.UnhandledTable;
import dev.inorder.producer.progress.VoidedTable;
import dev.inorder.producer.reader.SqlReaderProgress;
import dev.inorder.producer.recovery.AcknowledgedTable;
import dev.inorder.producer.retention.Deleted;
import dev.inorder.producer.retention.SqlErasures;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The flows in the producer's database. */
public record SqlFlows(Database database, Flows.Writer writer, FlowTypeTable types)
    implements Flows {

  /** SQLite's writer groups commits itself, and its lookups are too cheap to prefetch. */
  public static SqlFlows onSqlite(Database database, InstantSource clock) {
    var types = new FlowTypeTable();
    Writer writer =
        (requests, room) ->
            database.write(tx -> {
              var ledger = new SqlAdvanceBatch(tx, types.in(tx), clock);
              var outcomes = ledger.decide(requests, room);
              ledger.write();
              return outcomes;
            });
    return new SqlFlows(database, writer, new FlowTypeTable());
  }

  public static SqlFlows onPostgres(Database database, InstantSource clock) {
    return new SqlFlows(
        database, new SqlGroupedAdvances(database, clock)::commit, new FlowTypeTable());
  }

  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    return writer.advance(requests, room);
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return database.read(view -> find(view, types, flow));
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
            .map(flow -> report(view, types, flow))
            .toList());
  }

  /** Moves the flows and appends their events to the outbox. */
  public static void append(Transaction tx, List<AdvanceOutcome.Committed> steps, Instant now) {
    FlowTable.move(tx, steps);
    OutboxTable.append(tx, steps, now);
    steps.stream()
        .map(AdvanceOutcome.Committed::event)
        .filter(event -> event.kind().isErasure())
        .forEach(event -> ErasureTable.begin(tx, event, now));
  }

  /** A flow, unless neither side is known to have anything of it. */
  public static Optional<FlowReport> find(Snapshot view, FlowTypeTable types, FlowId id) {
    var report = report(view, types, FlowTable.find(view, id).orElseGet(() -> Flow.unknown(id)));
    return report.isKnown() ? Optional.of(report) : Optional.empty();
  }

  public static Optional<Situation> situation(Snapshot view, FlowTypeTable types, FlowId id) {
    return find(view, types, id).map(report -> situation(view, types, report));
  }

  private static Situation situation(Snapshot view, FlowTypeTable types, FlowReport report) {
    var type = types.find(view, report.flow().type());
    var next =
        report.applied() == report.flow().seq()
            ? Optional.<OutboxEntry>empty()
            : OutboxTable.findStep(view, report.flow().id(), report.applied() + 1);
    return new Situation(
        report,
        type.map(FlowType::shape).orElse(FlowShape.STREAM),
        type.flatMap(report.flow()::timeoutIn),
        next.map(Situation.NextStep::of),
        next.filter(ignored -> report.progress() == Progress.BLOCKED)
            .flatMap(OutboxEntry::intact)
            .flatMap(event -> type.flatMap(rules -> Violations.of(event, rules))),
        UnhandledTable.find(view, report.flow().id()));
  }

  private static FlowReport report(Snapshot view, FlowTypeTable types, Flow stored) {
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
            Deleted.NOTHING);
    return report.with(SqlErasures.deleted(view, report));
  }
}
