package dev.inorder.check;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.Report.Count;
import dev.inorder.check.rows.ProducerRows.FlowRow;
import dev.inorder.check.rows.ProducerRows.OutboxRow;
import dev.inorder.event.StoredBody;
import java.util.Optional;

/** One flow as the producer committed it: its events, and then its row. */
final class ProducerFlow {
  private final String flow;
  private final Report report;
  private final StoredTypes types;
  private Optional<Fold> fold = Optional.of(Fold.start());

  ProducerFlow(String flow, StoredTypes types, Report report) {
    this.types = types;
    this.flow = flow;
    this.report = report;
  }

  /** An event whose delivery an operator gave up, possibly because its body is lost. */
  void acknowledged(OutboxRow row) {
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
    var before = fold;
    fold = event.flatMap(step -> before.flatMap(stood -> stood.afterCommit(step, types)));
    if (event.isPresent() && before.isPresent() && fold.isEmpty()) {
      report.add(
          Kind.ILLEGAL_STEP,
          row.place().toString(),
          "%s cannot follow %s".formatted(row.body(), before.get()));
    }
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

  /** A row that has no history is older than that, and needs none. */
  private Optional<FlowRow> row(Fold stands, Optional<String> history) {
    if (stands.seq() == 0) {
      return Optional.empty();
    }
    var standing = stands.standing();
    var digest = history.map(_ -> stands.history().text());
    return Optional.of(
        new FlowRow(
            flow, stands.seq(), standing.state(), standing.amount(), digest, stands.type()));
  }

  private static String text(Optional<FlowRow> row) {
    return row.map(FlowRow::toString).orElse("nothing");
  }
}
