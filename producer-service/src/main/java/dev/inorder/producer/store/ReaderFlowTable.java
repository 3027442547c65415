package dev.inorder.producer.store;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.producer.model.ReaderReport;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;

/** The tables {@code reader_flow} and {@code reader_decision}. */
public final class ReaderFlowTable {
  private static final String SELECT =
      "SELECT flow_id, seq, accepted, applied, cause, reason, event_id, detail, since, reader FROM reader_flow";

  private static final String OF_READER = SELECT + " WHERE reader = ?";

  /** The expression keeps the planner on the primary key, where a range of IDs is contiguous. */
  private static final String RANGE = " WHERE reader || '' = ? AND flow_id > ? AND flow_id <= ?";

  private static final String IN_RANGE = SELECT + RANGE + " ORDER BY flow_id LIMIT ?";
  private static final String REMOVE_RANGE = "DELETE FROM reader_flow" + RANGE;
  private static final String REMOVE_ALL = "DELETE FROM reader_flow WHERE reader = ?";
  private static final String AMONG = SELECT + " WHERE flow_id IN (?) AND reader || '' = ?";
  private static final String TYPES =
      "SELECT flow_id, coalesce(type, '') FROM flow WHERE flow_id IN (?)";

  /** No flow ID sorts after this text. */
  private static final String END =
      Character.toString(Character.MAX_CODE_POINT).repeat(Limits.TYPED_IDENTIFIER_CHARACTERS);

  private static final String OF_FLOW = SELECT + " WHERE flow_id = ?";
  private static final String STALLED =
      OF_READER + " AND cause <> 'applying' ORDER BY since, flow_id LIMIT ?";

  private static final String ADD =
      """
      INSERT INTO reader_flow (flow_id, seq, accepted, applied, cause, reason, event_id, detail, since, reader)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
      """;

  private static final String REMOVE =
      "DELETE FROM reader_flow WHERE flow_id IN (?) AND reader || '' = ?";

  /** A reader can decide only on events that exist, which bounds the table. */
  private static final String DECIDE =
      """
      INSERT INTO reader_decision (flow_id, reader, seq, act, digest, actor, reason)
      SELECT ?1, ?2, ?3, ?4, ?5, ?6, ?7 FROM flow WHERE flow_id = ?1 AND seq >= ?3
      ON CONFLICT (flow_id, reader, seq, act) DO UPDATE
      SET digest = excluded.digest, actor = excluded.actor, reason = excluded.reason\
      """;

  private static final String FORGET =
      "DELETE FROM reader_decision WHERE reader = ? AND act <> 'void'";

  private static final String DECISIONS =
      "SELECT reader, act, seq FROM reader_decision WHERE flow_id = ? ORDER BY seq";

  private ReaderFlowTable() {}

  record Decided(String reader, String act, long seq) {}

  public static Map<FlowId, BehindFlow> ofReader(Snapshot view, String reader, int limit) {
    return byFlow(view, OF_READER + " LIMIT ?", reader, limit);
  }

  public static Map<FlowId, BehindFlow> inRange(
      Snapshot view, String reader, ReaderReport.ReportRange part, int limit) {
    return byFlow(view, IN_RANGE, reader, after(part), through(part), limit);
  }

  public static Map<FlowId, BehindFlow> among(Snapshot view, String reader, List<FlowId> flows) {
    return flows.isEmpty() ? Map.of() : byFlow(view, AMONG, ids(flows), reader);
  }

  /** The types of those flows that the producer has, with an empty text for the built-in flow. */
  public static Map<FlowId, String> types(Snapshot view, List<FlowId> flows) {
    return flows.isEmpty()
        ? Map.of()
        : view.map(TYPES, row -> new FlowId(row.text(1)), row -> row.text(2), ids(flows));
  }

  public static void removeRange(Transaction tx, String reader, ReaderReport.ReportRange part) {
    tx.change(REMOVE_RANGE, reader, after(part), through(part));
  }

  public static void removeAll(Transaction tx, String reader) {
    tx.change(REMOVE_ALL, reader);
  }

  /** By reader. */
  static Map<String, BehindFlow> ofFlow(Snapshot view, FlowId flow) {
    return view.map(OF_FLOW, row -> row.text("reader"), ReaderFlowTable::behind, flow.value());
  }

  public static List<BehindFlow> stalled(Snapshot view, String reader, int limit) {
    return view.list(STALLED, ReaderFlowTable::behind, reader, limit);
  }

  /** Writes only the rows that differ. */
  public static void replace(
      Transaction tx,
      String reader,
      Map<FlowId, BehindFlow> before,
      Map<FlowId, BehindFlow> after) {
    var outdated = before.values().stream().filter(flow -> !flow.equals(after.get(flow.flow())));
    var ids = outdated.map(flow -> flow.flow().value()).toList();
    if (!ids.isEmpty()) {
      tx.defer(REMOVE, ids, reader);
    }
    var rows =
        after.values().stream()
            .filter(flow -> !flow.equals(before.get(flow.flow())))
            .map(flow ->
                List.of(
                    flow.flow().value(),
                    flow.seq(),
                    flow.accepted(),
                    flow.applied(),
                    flow.cause().word(),
                    flow.reason(),
                    flow.event().map(EventId::value),
                    flow.detail(),
                    flow.since().toEpochMilli(),
                    reader))
            .toList();
    if (!rows.isEmpty()) {
      tx.changeOneEach(ADD, rows);
    }
  }

  public static void decide(Transaction tx, String reader, ReaderReport.Decision decision) {
    tx.defer(
        DECIDE,
        decision.flow().value(),
        reader,
        decision.seq(),
        decision.act(),
        decision.digest().value(),
        decision.by().actor(),
        decision.by().reason());
  }

  /** Only the voids are kept: a new inbox has no events of its own that could conflict. */
  public static void forget(Transaction tx, String reader) {
    removeAll(tx, reader);
    tx.defer(FORGET, reader);
  }

  static List<Decided> decisions(Snapshot view, FlowId flow) {
    return view.list(
        DECISIONS, row -> new Decided(row.text(1), row.text(2), row.integer(3)), flow.value());
  }

  private static Map<FlowId, BehindFlow> byFlow(Snapshot view, String sql, Object... values) {
    return view.map(sql, row -> new FlowId(row.text("flow_id")), ReaderFlowTable::behind, values);
  }

  private static List<String> ids(List<FlowId> flows) {
    return flows.stream().map(FlowId::value).toList();
  }

  private static String after(ReaderReport.ReportRange part) {
    return part.after().map(FlowId::value).orElse("");
  }

  private static String through(ReaderReport.ReportRange part) {
    return part.through().map(FlowId::value).orElse(END);
  }

  private static BehindFlow behind(Row row) {
    return new BehindFlow(
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        row.integer("accepted"),
        row.integer("applied"),
        Word.parse(BehindFlow.Cause.class, row.text("cause")).orElse(BehindFlow.Cause.PARKED),
        row.text("reason"),
        row.optionalText("event_id").map(EventId::new),
        row.optionalText("detail"),
        row.time("since").orElseThrow());
  }
}
