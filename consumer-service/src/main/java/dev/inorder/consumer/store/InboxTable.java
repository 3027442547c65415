package dev.inorder.consumer.store;

import dev.inorder.consumer.BlockReasons;
import dev.inorder.consumer.InboxEntry;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.event.TraceParent;
import dev.inorder.event.Word;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The table {@code inbox}. */
final class InboxTable {
  private static final String FIND =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, state, reason, received_at
      FROM inbox WHERE event_id = ?\
      """;

  private static final String FIND_ALL =
      """
      SELECT position, event_id, flow_id, seq,
        CASE WHEN octet_length(body) <= 4096 THEN body ELSE '' END,
        traceparent, state, reason, received_at, voided
      FROM inbox WHERE event_id IN (?1)
      UNION ALL
      SELECT position, event_id, flow_id, seq,
        CASE WHEN octet_length(body) <= 4096 THEN body ELSE '' END,
        traceparent, state, reason, received_at, 0
      FROM typed_archived WHERE event_id IN (?1) AND (SELECT max(position) FROM typed_archive) > 0\
      """;

  /** Looked up one by one, since a join of all might read the whole table. */
  private static final String FIND_HOLDERS =
      """
      SELECT flow_id, seq, holder FROM (
        SELECT flow_id, seq, coalesce(
          (SELECT event_id FROM inbox WHERE flow_id = step.flow_id AND seq = step.seq),
          CASE WHEN (SELECT max(position) FROM typed_archive) > 0
            THEN (SELECT event_id FROM typed_archive WHERE flow_id = step.flow_id AND seq = step.seq)
          END
        ) AS holder
        FROM (
          SELECT json_extract(value, '$[0]') AS flow_id,
            CAST(json_extract(value, '$[1]') AS bigint) AS seq
          FROM json_each(?)
        ) AS step
      ) AS found WHERE holder IS NOT NULL\
      """;

  private static final String TO_APPLY =
      """
      SELECT position, event_id, flow_id, seq,
        CASE WHEN octet_length(body) <= 4096 THEN body ELSE '' END,
        traceparent, state, reason, received_at, voided
      FROM inbox WHERE state <> 'applied' AND flow_id = ? AND seq > ? ORDER BY seq LIMIT (SELECT ?)\
      """;

  private static final String WAITING = "SELECT accepted - applied FROM ledgers";

  private static final String WAITING_OF_FLOWS =
      """
      SELECT value, (
        SELECT count(*) FROM (
          SELECT 1 FROM inbox WHERE state <> 'applied' AND flow_id = flow.value LIMIT ?2
        ) AS waiting
      )
      FROM json_each(?1) AS flow\
      """;
  private static final String KEEP =
      """
      INSERT INTO inbox (event_id, flow_id, seq, body, traceparent, received_at)
      VALUES (?, ?, ?, ?, ?, ?)\
      """;

  /**
   * By ranges, because SQLite builds a temporary index for the CHECK on state in each execution.
   * The subqueries keep PostgreSQL from planning each execution again.
   */
  private static final String MARK_APPLIED =
      """
      UPDATE OR FAIL inbox SET state = 'applied', reason = NULL
      WHERE position BETWEEN (SELECT ?) AND (SELECT ?)\
      """;

  /** So that who applies it at the same moment is in the way, and looks again. */
  private static final String KEEP_WAITING =
      """
      UPDATE inbox SET reason = reason WHERE position = (
        SELECT position FROM inbox WHERE state <> 'applied' AND flow_id = ? ORDER BY seq LIMIT 1
      )\
      """;

  private static final String MARK_BLOCKED =
      """
      UPDATE inbox SET state = 'blocked', reason = ? WHERE position = ? AND state <> 'applied'\
      """;

  /** Jumps from flow to flow, however many events each of them has waiting. */
  private static final String FLOWS_TO_APPLY =
      """
      WITH RECURSIVE waiting (flow_id) AS (
        SELECT min(flow_id) FROM inbox WHERE state <> 'applied' AND flow_id > ?
        UNION ALL
        SELECT (SELECT min(flow_id) FROM inbox
                WHERE state <> 'applied' AND flow_id > waiting.flow_id)
        FROM waiting WHERE waiting.flow_id IS NOT NULL
      )
      SELECT flow_id FROM waiting WHERE flow_id IS NOT NULL LIMIT ?\
      """;

  /**
   * One flow has one next step, so none is named twice. One that waited for its schema is left as
   * well, if that is supported by now.
   */
  private static final String LEFT_TO_APPLY =
      """
      SELECT inbox.flow_id FROM inbox LEFT JOIN projection ON projection.flow_id = inbox.flow_id
      WHERE received_at < ? AND seq = coalesce(last_seq, 0) + 1
      AND (inbox.state = 'pending' OR inbox.state = 'blocked' AND EXISTS (
        SELECT 1 FROM stall JOIN schema_support ON schema_support.schema = stall.schema
        WHERE stall.flow_id = inbox.flow_id AND supported = 1
      ))
      LIMIT ?\
      """;

  private static final String BLOCKED_FLOWS =
      """
      SELECT flow_id FROM inbox
      WHERE state = 'blocked' AND flow_id > ? ORDER BY flow_id LIMIT ?\
      """;

  private static final String MARK_VOIDED =
      """
      UPDATE inbox SET voided = 1, state = 'pending', reason = NULL
      WHERE event_id = ? AND state <> 'applied' AND voided = 0\
      """;

  private static final String ANY = "SELECT 1 FROM inbox LIMIT 1";

  private InboxTable() {}

  static boolean isEmpty(Snapshot view) {
    return view.find(ANY, _ -> true).isEmpty();
  }

  static Optional<InboxEntry> find(Snapshot view, EventId event) {
    return view.find(FIND, InboxTable::entry, event.value());
  }

  /** Includes archived typed events, whose ids stay taken. */
  static List<LazyEntry> findAll(Snapshot view, List<EventId> events) {
    return view.list(FIND_ALL, LazyEntry::read, events.stream().map(EventId::value).toList());
  }

  /** Which events have the places of others in their flows. */
  static Map<Step, EventId> findHolders(Snapshot view, List<Event> events) {
    Map<Step, EventId> holders = new HashMap<>();
    var places = events.stream().map(event -> List.of(event.flowId().value(), event.seq()));
    for (var found : view.list(FIND_HOLDERS, Holder::read, places.toList())) {
      holders.put(found.step, found.event);
    }
    return holders;
  }

  private record Holder(Step step, EventId event) {
    static Holder read(Row row) {
      var step = new Step(new FlowId(row.text(1)), row.integer(2));
      return new Holder(step, new EventId(row.text(3)));
    }
  }

  /** The events of a flow, behind a seq, that are not applied, in their order. */
  static List<LazyEntry> toApply(Snapshot view, FlowId flow, long after, int limit) {
    return view.list(TO_APPLY, LazyEntry::read, flow.value(), after, limit);
  }

  /** How many events are not yet applied. */
  static long waiting(Snapshot view) {
    return view.find(WAITING, row -> row.integer(1)).orElseThrow();
  }

  /** How many events of each flow are not yet applied, counted up to a number. */
  static Map<FlowId, Long> waitingOfFlows(Snapshot view, List<FlowId> flows, int most) {
    Map<FlowId, Long> waiting = new HashMap<>();
    view.list(
            WAITING_OF_FLOWS,
            row -> Map.entry(new FlowId(row.text(1)), row.integer(2)),
            flows.stream().map(FlowId::value).toList(),
            most)
        .forEach(flow -> waiting.put(flow.getKey(), flow.getValue()));
    return waiting;
  }

  static void keep(Transaction tx, List<InboxEntry> entries) {
    tx.changeOneEach(KEEP, entries.stream().map(InboxTable::row).toList());
  }

  private static List<?> row(InboxEntry entry) {
    return List.of(
        entry.eventId().value(),
        entry.flowId().value(),
        entry.seq(),
        entry.body(),
        entry.trace().map(TraceParent::value),
        entry.receivedAt().map(Instant::toEpochMilli));
  }

  static void markApplied(Transaction tx, List<InboxEntry> entries) {
    var positions = entries.stream().mapToLong(InboxEntry::position).sorted().toArray();
    int changed = IntStream.of(tx.changeEach(MARK_APPLIED, consecutiveRanges(positions))).sum();
    if (changed != positions.length) {
      throw new IllegalStateException(
          "marked " + changed + " of " + positions.length + " events as applied");
    }
  }

  private static List<List<Long>> consecutiveRanges(long[] sorted) {
    List<List<Long>> ranges = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= sorted.length; next++) {
      if (next == sorted.length || sorted[next] != sorted[next - 1] + 1) {
        ranges.add(List.of(sorted[first], sorted[next - 1]));
        first = next;
      }
    }
    return ranges;
  }

  /** Makes sure that the first event of a flow that waits still does so at the commit. */
  static void keepWaiting(Transaction tx, FlowId flow) {
    tx.changeOne(KEEP_WAITING, flow.value());
  }

  /** Has the applier skip an event; false if it is applied or marked already. */
  static boolean markVoided(Transaction tx, EventId event) {
    return tx.change(MARK_VOIDED, event.value()) == 1;
  }

  static void markBlocked(Transaction tx, InboxEntry entry, Word reason) {
    tx.changeOne(MARK_BLOCKED, reason.word(), entry.position());
  }

  static List<FlowId> flowsToApply(Snapshot view, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return view.list(FLOWS_TO_APPLY, row -> new FlowId(row.text(1)), behind, limit);
  }

  static List<FlowId> leftToApply(Snapshot view, Instant before, int limit) {
    return view.list(LEFT_TO_APPLY, row -> new FlowId(row.text(1)), before.toEpochMilli(), limit);
  }

  static List<FlowId> blockedFlows(Snapshot view, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return view.list(BLOCKED_FLOWS, row -> new FlowId(row.text(1)), behind, limit);
  }

  static InboxEntry entry(Row row) {
    return new InboxEntry(
        row.integer(1),
        new EventId(row.text(2)),
        new FlowId(row.text(3)),
        row.integer(4),
        row.text(5),
        row.optionalText(6).flatMap(TraceParent::parse),
        Word.parse(InboxState.class, row.text(7)).orElseThrow(),
        row.optionalText(8).map(BlockReasons::parse),
        row.time(9),
        false);
  }
}
