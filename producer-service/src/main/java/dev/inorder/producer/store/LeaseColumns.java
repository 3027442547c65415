package dev.inorder.producer.store;

import static java.util.Comparator.comparingLong;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.event.Word;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.dispatch.Dispatch;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the table {@code outbox} of a shared database says of turns and leases. Events that relays
 * claim are the first ones to send of flows that nobody has, and what is right behind them. What is
 * on the road is claimed by the word {@code sent}.
 */
final class LeaseColumns {

  /** A backlog outgrows the statistics, and the planner would sort all of it to find 100 rows. */
  private static final String FOLLOW_INDEXES =
      "SELECT set_config('enable_sort', 'off', true), set_config('enable_bitmapscan', 'off', true)";

  /**
   * Locks heads in the given order and checks them again: another claim may have been faster.
   * OFFSET 0 keeps the planner on the unique indexes. octet_length does not read the body.
   */
  private static final String TAKE =
      """
      WITH first AS (
        SELECT head.flow_id, head.seq FROM json_each(?1) AS offered, LATERAL (
          SELECT flow_id, seq, accepted, queue, ready_at FROM outbox
          WHERE position = CAST(offered.value AS bigint) OFFSET 0 FOR UPDATE SKIP LOCKED
        ) AS head
        WHERE head.accepted = 0 AND head.queue = ?2 AND head.ready_at <= ?3
        AND NOT EXISTS (SELECT 1 FROM paused_flow WHERE flow_id = head.flow_id OFFSET 0)
        LIMIT ?4
      ), sized AS (
        SELECT position, sum(bytes) OVER (ROWS UNBOUNDED PRECEDING) - bytes AS bytes_before
        FROM first, LATERAL (
          SELECT position, accepted, octet_length(body) AS bytes FROM outbox
          WHERE flow_id = first.flow_id AND seq BETWEEN first.seq AND first.seq + ?5 - 1
          ORDER BY seq OFFSET 0
        ) AS step
        WHERE step.accepted = 0 AND position NOT IN (SELECT position FROM acknowledged) LIMIT ?6
      )
      UPDATE outbox
      SET claim = ?8, ready_at = ?9, attempts = attempts + 1,
        lost_relays = lost_relays + CASE WHEN claim IS NULL OR claim = 'sent' THEN 0 ELSE 1 END
      WHERE position = ANY (ARRAY(SELECT position FROM sized WHERE bytes_before < ?7))
      RETURNING position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at\
      """;

  /** Locked in the order in which events are marked as accepted. */
  private static final String LEFT =
      """
      SELECT event_id, flow_id FROM outbox WHERE position = ANY (ARRAY(
        SELECT position FROM unsent
        WHERE queue IN ('ordinary', 'failing', 'alone') AND ready_at = ? AND claim = ?
        ORDER BY queue
      ))
      ORDER BY position FOR UPDATE\
      """;

  /** Only the first unsent events of a flow can have been handed out. */
  private static final String HANDED_OUT =
      """
      SELECT event_id, claim, ready_at FROM json_each(?) AS flows, LATERAL (
        SELECT event_id, claim, ready_at, attempts FROM unsent
        WHERE flow_id = flows.value ORDER BY seq LIMIT ?
      ) AS front
      WHERE attempts > 0 OR claim IS NOT NULL\
      """;

  private static final String FORGET =
      "UPDATE outbox SET attempts = 0, failures = 0 WHERE attempts > 0 AND event_id IN (?)";
  private static final String SEND =
      "UPDATE outbox SET claim = 'sent', lost_relays = 0, ready_at = ? WHERE event_id IN (?)";
  private static final String RETURN =
      "UPDATE outbox SET claim = NULL, lost_relays = 0, ready_at = ? WHERE event_id IN (?)";

  /** Pauses grow as those of a dispatch in memory, with the same jitter. */
  private static final String DEFER =
      """
      UPDATE outbox SET claim = NULL, lost_relays = 0, failures = failures + 1,
        ready_at = ?1 + CAST(least(?2, ?3 * power(2, least(failures, 8))) * (1 + random()) / 2 AS bigint)
      WHERE claim IS NOT NULL AND event_id IN (?4)\
      """;

  private static final String FLOWS =
      """
      SELECT DISTINCT flow_id FROM (
        SELECT flow_id, accepted FROM outbox WHERE event_id IN (?) OFFSET 0
      ) AS named WHERE accepted = 0\
      """;
  private static final String IS_FULL =
      """
      SELECT 1 FROM unsent WHERE claim = 'sent' AND ready_at > ?
      ORDER BY ready_at LIMIT 1 OFFSET ?\
      """;

  /** Redelivery may have pushed leased events away from the front of their flows. */
  private static final String NOT_READY =
      """
      SELECT event_id FROM (
        SELECT event_id, flow_id FROM unsent
        WHERE queue IN ('ordinary', 'failing', 'alone') AND ready_at > ?
        ORDER BY queue OFFSET 0
      ) AS waiting WHERE flow_id IN (?)\
      """;

  private static final String RECALL =
      "UPDATE outbox SET claim = NULL, ready_at = ? WHERE event_id IN (?)";
  private static final String ATTEMPTS =
      "SELECT attempts FROM unsent WHERE flow_id = ? ORDER BY seq LIMIT 1";

  private LeaseColumns() {}

  /** Where an event waits; what would spoil a claim for others is claimed apart from them. */
  enum Queue implements Word {
    ORDINARY,
    /** The consumer failed at them again and again. */
    FAILING,
    /** Relays disappeared with them again and again: one flow at a time. */
    ALONE
  }

  /** The positions of flow heads that were ready at {@code now}, in the order to claim them. */
  record Ready(Queue queue, List<Long> heads, Instant now) {}

  private record HandedOut(EventId event, boolean isSent, long readyAt) {
    static HandedOut read(Row row) {
      boolean isSent = row.optionalText(2).filter("sent"::equals).isPresent();
      return new HandedOut(new EventId(row.text(1)), isSent, row.integer(3));
    }
  }

  /** Call first in a transaction: without it the queries here may read a whole backlog. */
  static void followIndexes(Snapshot view) {
    var _ = view.find(FOLLOW_INDEXES, _ -> true);
  }

  /** Leases up to {@code most} events, within the byte budget of a claim. */
  static List<OutboxEntry> take(Transaction tx, Ready ready, LeaseId lease, int most) {
    return tx
        .list(
            TAKE,
            OutboxTable::entry,
            ready.heads,
            ready.queue.word(),
            ready.now.toEpochMilli(),
            ready.queue == Queue.ALONE ? 1 : most,
            Dispatch.SHARE,
            most,
            Limits.CLAIM_BYTES,
            lease.text(),
            lease.until().toEpochMilli())
        .stream()
        .sorted(comparingLong(OutboxEntry::position))
        .toList();
  }

  /** What is still to send of a claim, with the flow of each event. */
  static Map<EventId, FlowId> left(Transaction tx, LeaseId lease) {
    Map<EventId, FlowId> left = new HashMap<>();
    tx.list(
            LEFT,
            row -> Map.entry(new EventId(row.text(1)), new FlowId(row.text(2))),
            lease.until().toEpochMilli(),
            lease.text())
        .forEach(event -> left.put(event.getKey(), event.getValue()));
    return left;
  }

  /** Forgets how flows failed before: an event of them is accepted. */
  static void forget(Transaction tx, Collection<FlowId> flows) {
    tx.change(FORGET, eventIds(handedOut(tx, flows)));
  }

  /** Marks events of a claim as in flight until then. */
  static void send(Transaction tx, List<EventId> events, Instant until) {
    tx.change(SEND, until.toEpochMilli(), eventIds(events));
  }

  /** The flows of those of the events that are still to send. */
  static List<FlowId> flows(Snapshot view, Collection<EventId> events) {
    return view.list(FLOWS, row -> new FlowId(row.text(1)), eventIds(events));
  }

  /** Whether so many events are on the road that no more should follow. */
  static boolean isRoadFull(Snapshot view, Instant now) {
    return view.find(IS_FULL, _ -> true, now.toEpochMilli(), Dispatch.MOST_ON_THE_ROAD - 1)
        .isPresent();
  }

  /** Whether the consumer's answer to an event of a flow is waited for. */
  static boolean isOnTheRoad(Snapshot view, FlowId flow, Instant now) {
    return front(view, List.of(flow))
        .anyMatch(event -> event.isSent && event.readyAt > now.toEpochMilli());
  }

  /** Ends the lease of events that may be tried again at once. */
  static void giveBack(Transaction tx, List<EventId> events, Instant now) {
    tx.change(RETURN, now.toEpochMilli(), eventIds(events));
  }

  /** Ends the lease of events that have to wait, each time longer. */
  static void defer(Transaction tx, List<EventId> events, Instant now) {
    tx.change(
        DEFER,
        now.toEpochMilli(),
        Dispatch.LONGEST_PAUSE.toMillis(),
        Dispatch.FIRST_PAUSE.toMillis(),
        eventIds(events));
  }

  /** Makes all of some flows ready, whoever has it. */
  static void recall(Transaction tx, Collection<FlowId> flows, Instant now) {
    var events = new HashSet<>(eventIds(handedOut(tx, flows)));
    events.addAll(tx.list(NOT_READY, row -> row.text(1), now.toEpochMilli(), ids(flows)));
    tx.change(RECALL, now.toEpochMilli(), events);
  }

  /** How often a flow was handed out since an event of it was last accepted. */
  static int attempts(Snapshot view, FlowId flow) {
    return view.find(ATTEMPTS, row -> Math.toIntExact(row.integer(1)), flow.value()).orElse(0);
  }

  /** The unsent events of these flows that a relay has or had. */
  static List<EventId> handedOut(Snapshot view, Collection<FlowId> flows) {
    return front(view, flows).map(HandedOut::event).toList();
  }

  private static Stream<HandedOut> front(Snapshot view, Collection<FlowId> flows) {
    return view.list(HANDED_OUT, HandedOut::read, ids(flows), Dispatch.SHARE).stream();
  }

  private static List<String> eventIds(Collection<EventId> events) {
    return events.stream().map(EventId::value).toList();
  }

  private static List<String> ids(Collection<FlowId> flows) {
    return flows.stream().map(FlowId::value).toList();
  }
}
