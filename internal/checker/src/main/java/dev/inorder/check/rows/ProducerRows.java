package dev.inorder.check.rows;

import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.Row;
import java.util.Map;
import java.util.Optional;

/** The tables of producer.db. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class ProducerRows {
  /** "INOP" in the header of the file. */
  public static final int APPLICATION_ID = 0x494E4F50;

  public static final Map<String, String> LARGE_COLUMNS =
      Map.of("outbox", "body", "typed_archive", "body", "flow_type", "definition");

  private static final String FLOW =
      "SELECT flow_id, seq, state, amount, %s, %s FROM flow ORDER BY flow_id";
  private static final String SET_ASIDE =
      """
      SELECT o.flow_id, o.seq, o.event_id, o.body, o.accepted
      FROM quarantine q JOIN outbox o ON o.event_id = q.event_id ORDER BY o.flow_id, o.seq\
      """;
  private static final String ACKNOWLEDGED =
      "SELECT flow_id, seq FROM acknowledged ORDER BY flow_id, seq";
  private static final String NO_STEPS = "SELECT '', 0 WHERE 1 = 0";
  private static final String TOLD =
      "SELECT flow_id, applied FROM flow WHERE applied > 0 ORDER BY flow_id";
  private static final String BODY = "SELECT body FROM (%s) AS kept WHERE event_id = ?";

  private ProducerRows() {}

  /** A row of {@code flow}. */
  public record FlowRow(
      String flow,
      long seq,
      String state,
      long amount,
      Optional<String> history,
      Optional<String> type) {
    @Override
    public String toString() {
      return "seq %d, %s, amount %d, history %s"
              .formatted(seq, state, amount, history.orElse("unknown"))
          + type.map(", type "::concat).orElse("");
    }
  }

  /** Up to which step the consumer said that it has applied a flow. */
  public record Told(String flow, long applied) {}

  /** A row of {@code outbox}. */
  public record OutboxRow(FlowSeq place, String event, String body, boolean accepted) {}

  public static Ledger<FlowRow> flows(FrozenDatabase database) {
    return new Ledger<>(
        database,
        FLOW.formatted(
            database.columnOrNull("flow", "history"), database.columnOrNull("flow", "type")),
        row ->
            new FlowRow(
                row.text(1),
                row.integer(2),
                row.text(3),
                row.integer(4),
                row.optionalText(5),
                row.optionalText(6)),
        flow -> new FlowSeq(flow.flow(), 0));
  }

  public static Ledger<FlowSeq> acknowledged(FrozenDatabase database) {
    var sql = database.hasColumn("acknowledged", "seq") ? ACKNOWLEDGED : NO_STEPS;
    return new Ledger<>(database, sql, FlowSeq::of, place -> place);
  }

  public static Ledger<Told> told(FrozenDatabase database) {
    return new Ledger<>(
        database,
        TOLD,
        row -> new Told(row.text(1), row.integer(2)),
        told -> new FlowSeq(told.flow(), 0));
  }

  public static Ledger<OutboxRow> outbox(FrozenDatabase database) {
    var sql = database.withArchive("outbox", "flow_id, seq, event_id, body, accepted");
    return outboxRows(database, sql + " ORDER BY flow_id, seq");
  }

  public static Ledger<OutboxRow> setAside(FrozenDatabase database) {
    return outboxRows(database, SET_ASIDE);
  }

  public static Optional<String> body(FrozenDatabase database, String event) {
    var sql = BODY.formatted(database.withArchive("outbox", "event_id, body"));
    return database.find(sql, row -> row.text(1), event);
  }

  private static Ledger<OutboxRow> outboxRows(FrozenDatabase database, String sql) {
    Row.Reader<OutboxRow> reader =
        row -> new OutboxRow(FlowSeq.of(row), row.text(3), row.text(4), row.flag(5));
    return new Ledger<>(database, sql, reader, OutboxRow::place);
  }
}
