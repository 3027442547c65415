package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.Report.Count;
import dev.inorder.check.rows.Ledger.BaseRow;
import dev.inorder.check.rows.ProducerRows.FlowRow;
import dev.inorder.check.rows.ProducerRows.OutboxRow;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.StoredBody;
import java.util.Optional;

/** One flow as the producer committed it: its events, and then its row. */
final class ProducerFlow {
  private final String flow;
  private final Report report;
  private final StoredTypes types;
  private final long baseSeq;
  private Optional<Fold> fold;
  private boolean hasDeleted;
  private boolean hasAcknowledged;

  ProducerFlow(String flow, Optional<BaseRow> base, StoredTypes types, Report report) {
    this.types = types;
    this.flow = flow;
    this.report = report;
    this.baseSeq = base.map(row -> row.place().seq()).orElse(0L);
    this.fold = Optional.of(Fold.start(base));
    this.hasDeleted = base.isPresent();
    report.count(Count.DELETED_AT_PRODUCER, baseSeq);
  }

  boolean hasDeleted() {
    return hasDeleted;
  }

  boolean hasAcknowledged() {
    return hasAcknowledged;
  }

  long baseSeq() {
    return baseSeq;
  }

  /** An event whose delivery an operator gave up, possibly because its body is lost. */
  void acknowledged(Optional<OutboxRow> row) {
    hasAcknowledged = true;
    row.ifPresent(this::acknowledged);
  }

  private void acknowledged(OutboxRow row) {
    report.count(Count.ACKNOWLEDGED);
    if (StoredBody.parse(row.body()).isPresent()) {
      committed(row);
    } else {
      report.count(Count.COMMITTED);
      fold = Optional.empty();
    }
  }

  void committed(OutboxRow row) {
    report.count(Count.COMMITTED);
    if (row.accepted()) {
      report.count(Count.ACCEPTED);
    }
    var event = StoredEvent.read(report, row.place(), row.event(), row.body());
    if (row.place().seq() <= baseSeq) {
      // A refill stores the base as an event.
      event
          .filter(step -> !step.kind().isBase())
          .ifPresent(ignored ->
              report.add(
                  Kind.BELOW_BASE,
                  row.place().toString(),
                  "the outbox has %s, but the flow is deleted up to seq %d"
                      .formatted(row.event(), baseSeq)));
      return;
    }
    var before = fold;
    fold = event.flatMap(step -> before.flatMap(stood -> after(stood, step)));
    if (event.isPresent() && before.isPresent() && fold.isEmpty()) {
      report.add(
          Kind.ILLEGAL_STEP,
          row.place().toString(),
          event.get().seq() > before.get().seq() + 1
              ? "seq %d is missing before %s".formatted(before.get().seq() + 1, row.event())
              : "%s (%s) cannot follow state %s at seq %d"
                  .formatted(
                      row.event(),
                      event.get().kind(),
                      before.get().standing().state(),
                      before.get().seq()));
    }
  }

  private Optional<Fold> after(Fold stood, Event event) {
    var base = Base.of(event);
    if (base.isEmpty()) {
      return stood.afterCommit(event, types);
    }
    hasDeleted = true;
    report.count(Count.DELETED_AT_PRODUCER, event.seq() - stood.seq());
    return stood.jump(base.get());
  }

  /** Compares with the flow's row; of a flow whose events are at fault nothing more is said. */
  void end(Optional<FlowRow> row) {
    if (row.isPresent()) {
      report.count(Count.FLOWS);
    }
    fold.map(stands -> row(stands, row.flatMap(FlowRow::history)))
        .filter(expected -> !expected.equals(row))
        .ifPresent(expected ->
            report.add(
                Kind.FLOW_UNLIKE_OUTBOX,
                flow,
                "the row has %s, but its events give %s".formatted(text(row), text(expected))));
  }

  private Optional<FlowRow> row(Fold stands, Optional<String> history) {
    if (stands.seq() == 0) {
      return Optional.empty();
    }
    var standing = stands.standing();
    var digest = stands.expectedHistory(history);
    return Optional.of(
        new FlowRow(
            flow, stands.seq(), standing.state(), standing.amount(), digest, stands.type()));
  }

  private static String text(Optional<FlowRow> row) {
    return row.map(FlowRow::toString).orElse("nothing");
  }
}
