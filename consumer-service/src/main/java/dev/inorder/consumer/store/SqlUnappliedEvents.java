package dev.inorder.consumer.store;

import static java.util.stream.Collectors.groupingBy;

import dev.inorder.consumer.model.Projection;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Queries for the events in the inbox that are not yet applied. */
public final class SqlUnappliedEvents {
  private static final String TO_APPLY =
      """
      SELECT position, event_id, flow_id, seq,
        CASE WHEN octet_length(body) <= 4096 THEN body ELSE '' END AS body,
        traceparent, state, reason, received_at, committed_at, voided
      FROM inbox WHERE state <> 'applied' AND flow_id = ? AND seq > ? ORDER BY seq LIMIT (SELECT ?)\
      """;

  /** The same for many flows, within a number of rows. */
  private static final String TO_APPLY_OF_FLOWS =
      """
      SELECT position, event_id, id AS flow_id, seq,
        CASE WHEN octet_length(body) <= 4096 THEN body ELSE '' END AS body,
        traceparent, state, reason, received_at, committed_at, voided
      FROM unnest(?1::text[], ?2::bigint[]) AS flow (id, after), LATERAL (
        SELECT position, seq, state, reason FROM inbox_pending
        WHERE flow_id = id AND seq > after ORDER BY seq LIMIT (SELECT ?3)
      ) AS waiting, LATERAL (
        SELECT event_id, body, traceparent, received_at, committed_at, voided FROM inbox_log
        WHERE position = waiting.position OFFSET 0
      ) AS event
      LIMIT (SELECT ?4)\
      """;

  /** With bodies of up to 4 KiB, these hold at most 8 MiB. */
  private static final int ROWS_AT_ONCE = 2_000;

  private static final String WAITING = "SELECT accepted - applied FROM ledgers";

  private static final Sql WAITING_OF_FLOWS =
      onPending(
          """
          SELECT value, (
            SELECT count(*) FROM (
              SELECT 1 FROM %1$s WHERE state <> 'applied' AND flow_id = flow.value
              AND seq > coalesce((SELECT last_seq FROM projection WHERE flow_id = flow.value), 0) LIMIT ?2
            ) AS waiting
          )
          FROM json_each(?1) AS flow\
          """);

  /** Jumps from flow to flow, however many events each of them has waiting. */
  private static final Sql FLOWS_TO_APPLY =
      onPending(
          """
          WITH RECURSIVE waiting (flow_id) AS (
            SELECT min(flow_id) FROM %1$s WHERE state <> 'applied' AND flow_id > ?
            UNION ALL
            SELECT (SELECT min(flow_id) FROM %1$s
                    WHERE state <> 'applied' AND flow_id > waiting.flow_id)
            FROM waiting WHERE waiting.flow_id IS NOT NULL
          )
          SELECT flow_id FROM waiting WHERE flow_id IS NOT NULL LIMIT ?\
          """);

  private static final Sql AMONG =
      onPending(
          """
          SELECT value FROM json_each(?) AS flow
          WHERE (SELECT seq FROM %1$s WHERE state <> 'applied' AND flow_id = flow.value ORDER BY seq DESC LIMIT 1) > 0\
          """);

  private static final Sql BLOCKED_FLOWS =
      onPending(
          "SELECT flow_id FROM %1$s WHERE state = 'blocked' AND flow_id > ? ORDER BY flow_id LIMIT ?");

  private SqlUnappliedEvents() {}

  public record Waiting(Projection flow, Supplier<List<SqlLazyEntry>> events) {}

  /** A statement on events that are not applied, which PostgreSQL has in a table of their own. */
  public static Sql onPending(String template) {
    return Sql.on(template, "inbox", "inbox_pending");
  }

  /** The events of a flow, behind a seq, that are not applied, in their order. */
  public static List<SqlLazyEntry> toApply(Snapshot view, FlowId flow, long after, int limit) {
    return view.list(TO_APPLY, SqlLazyEntry::read, flow.value(), after, limit);
  }

  /**
   * The same for the leading flows, at least one. PostgreSQL reads them in one query. SQLite, where
   * single queries are cheap, reads each flow when it is needed.
   */
  public static List<Waiting> toApply(Snapshot view, List<Projection> flows, int limit) {
    var read = view.dialect() == Dialect.SQLITE ? List.<Waiting>of() : atOnce(view, flows, limit);
    if (!read.isEmpty()) {
      return read;
    }
    return flows.stream()
        .map(flow -> new Waiting(flow, () -> toApply(view, flow.flowId(), flow.lastSeq(), limit)))
        .toList();
  }

  /** Omits the flows from the one that reached the row limit. */
  private static List<Waiting> atOnce(Snapshot view, List<Projection> flows, int limit) {
    var rows =
        view.list(
            TO_APPLY_OF_FLOWS,
            SqlLazyEntry::read,
            TextArray.of(flows, flow -> flow.flowId().value()),
            flows.stream().mapToLong(Projection::lastSeq).toArray(),
            limit,
            ROWS_AT_ONCE);
    var found = rows.stream().collect(groupingBy(entry -> entry.header().flowId()));
    var cut = rows.size() == ROWS_AT_ONCE ? rows.getLast().header().flowId() : null;
    return flows.stream()
        .takeWhile(flow -> !flow.flowId().equals(cut))
        .map(flow -> new Waiting(flow, () -> found.getOrDefault(flow.flowId(), List.of())))
        .toList();
  }

  /** How many events are not yet applied. */
  public static long waiting(Snapshot view) {
    return view.one(WAITING, row -> row.integer(1));
  }

  /** How many events of each flow are not yet applied, counted up to a number. */
  public static Map<FlowId, Long> waitingOfFlows(Snapshot view, List<FlowId> flows, int most) {
    var ids = flows.stream().map(FlowId::value).toList();
    return view.map(
        WAITING_OF_FLOWS.in(view),
        row -> new FlowId(row.text(1)),
        row -> row.integer(2),
        ids,
        most);
  }

  public static List<FlowId> flowsToApply(Snapshot view, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return view.list(FLOWS_TO_APPLY.in(view), row -> new FlowId(row.text(1)), behind, limit);
  }

  /** Those of the flows that have an unapplied event. */
  public static List<FlowId> among(Snapshot view, List<FlowId> flows) {
    return view.list(
        AMONG.in(view), row -> new FlowId(row.text(1)), flows.stream().map(FlowId::value).toList());
  }

  public static List<FlowId> blockedFlows(Snapshot view, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return view.list(BLOCKED_FLOWS.in(view), row -> new FlowId(row.text(1)), behind, limit);
  }
}
