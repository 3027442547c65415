package dev.inorder.producer.store;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.BuiltInFlow;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.OutboxEntry.Times;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The table {@code outbox} holds the committed events, and whether the consumer has accepted each.
 */
public final class OutboxTable {
  private static final Sql APPEND =
      new Sql(
          """
          INSERT INTO outbox (event_id, flow_id, seq, body, traceparent, committed_at, history)
          VALUES (?, ?, ?, ?, ?, ?, ?)\
          """,
          """
          WITH changed AS (
            INSERT INTO outbox_log (event_id, flow_id, seq, body, traceparent, committed_at, history)
            SELECT * FROM unnest(?1::text[], ?2::text[], ?3::bigint[], ?4::text[], ?5::text[],
              ?6::bigint[], ?7::text[])
            RETURNING position, seq, flow_id
          ), queued AS (
            INSERT INTO outbox_pending (position, seq, flow_id)
            SELECT * FROM changed WHERE position > (SELECT * FROM outbox_unqueued_after()) IS NOT TRUE
          )\
          """);

  /** Consecutive positions have the same difference to their row numbers. */
  private static final Sql ACCEPT =
      new Sql(
          "UPDATE outbox SET accepted = 1, accepted_at = ? WHERE position = ?",
          """
          WITH changed AS (
            DELETE FROM outbox_pending WHERE position = ANY (?2::bigint[]) RETURNING position, is_resent
          ), resent AS (
            UPDATE outbox_log SET accepted_at = (?1::bigint[])[1]
            WHERE position = ANY (ARRAY(SELECT position FROM changed WHERE is_resent))
          ), runs AS (
            INSERT INTO outbox_acceptance SELECT max(position), min(position), (?1::bigint[])[1] FROM (
              SELECT position, position - row_number() OVER (ORDER BY position) AS run
              FROM changed WHERE NOT is_resent
            ) AS numbered GROUP BY run
          )\
          """);

  /** Writes the event's own row on PostgreSQL too, to conflict with concurrent archiving. */
  private static final Sql SEND_AGAIN =
      new Sql(
          """
          UPDATE outbox SET accepted = 0, accepted_at = NULL
          WHERE flow_id = ? AND seq BETWEEN ? AND ? AND accepted = 1\
          """,
          """
          WITH resent AS (
            UPDATE outbox_log AS own SET accepted_at = NULL WHERE flow_id = ? AND seq BETWEEN ? AND ?
            AND (SELECT accepted FROM outbox WHERE position = own.position) = 1
            RETURNING position, seq, flow_id
          )
          INSERT INTO outbox_pending (position, seq, flow_id, is_resent) SELECT *, true FROM resent\
          """);

  private static final String COUNT_TO_SEND = "SELECT count(*) FROM unsent";
  private static final String FIND_STEP =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted, committed_at, accepted_at
      FROM outbox WHERE flow_id = ?1 AND seq = ?2
      UNION ALL
      SELECT * FROM archived WHERE flow_id = ?1 AND seq = ?2\
      """;
  private static final String FIRST_TO_SEND =
      """
      SELECT seq FROM unsent WHERE flow_id = ? ORDER BY seq LIMIT 1\
      """;

  private static final String FIND =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE event_id = ?\
      """;
  private static final String FIND_ALL =
      """
      SELECT position, event_id, flow_id, seq,
        CASE WHEN octet_length(body) <= ? THEN body ELSE '' END AS body,
        traceparent, accepted, committed_at, accepted_at
      FROM outbox WHERE event_id IN (?)\
      """;

  /** Bulk reads omit longer bodies, so 1,000 rows hold at most 4 MiB of them. */
  public static final int INLINE_BYTES = 4 * 1024;

  private OutboxTable() {}

  public static Optional<OutboxEntry> find(Snapshot view, EventId event) {
    return view.find(FIND, OutboxTable::entry, event.value());
  }

  /** Those of the events that there are, by their ids. Large bodies are omitted. */
  public static Map<EventId, OutboxEntry> findAll(Snapshot view, List<EventId> events) {
    var ids = events.stream().map(EventId::value).toList();
    return view.list(FIND_ALL, OutboxTable::entry, INLINE_BYTES, ids).stream()
        .collect(toMap(OutboxEntry::eventId, identity()));
  }

  public static void append(Transaction tx, List<Committed> steps, Instant now) {
    tx.changeOneEach(APPEND, steps.stream().map(step -> row(step, now)).toList());
  }

  private static List<?> row(Committed step, Instant now) {
    var event = step.event();
    return List.of(
        event.eventId().value(),
        event.flowId().value(),
        event.seq(),
        event.body(),
        step.trace().map(TraceParent::value),
        now.toEpochMilli(),
        BuiltInFlow.hasOneDigest(step.flow()) ? Optional.empty() : step.flow().history().digest());
  }

  /**
   * Marks events as accepted; how many that changes, since some were so before. They go in the
   * order of their positions, so that two who change the same ones do not each wait for the other.
   */
  public static int accept(Transaction tx, List<OutboxEntry> events, Instant now) {
    var toSend = events.stream().filter(event -> !event.accepted()).map(OutboxEntry::position);
    var rows = toSend.distinct().sorted().map(at -> List.of(now.toEpochMilli(), at)).toList();
    tx.changeOneEach(ACCEPT, rows);
    return rows.size();
  }

  /**
   * Schedules a range of a flow's accepted events for redelivery, with the base for deleted ones,
   * and returns their number.
   */
  public static int sendAgain(Transaction tx, FlowId flow, long fromSeq, long toSeq) {
    var base = FlowBaseTable.covering(tx, flow, fromSeq);
    long last = Math.max(toSeq, base.orElse(0L));
    SqlOutboxArchive.bringBack(tx, flow, fromSeq, last);
    base.ifPresent(seq -> FlowBaseTable.bringBack(tx, flow, seq));
    return tx.change(SEND_AGAIN.in(tx), flow.value(), fromSeq, last);
  }

  public static long countToSend(Snapshot view) {
    return view.one(COUNT_TO_SEND, row -> row.integer(1));
  }

  public static Optional<OutboxEntry> findStep(Snapshot view, FlowId flow, long seq) {
    return view.find(FIND_STEP, OutboxTable::entry, flow.value(), seq);
  }

  /** The first seq of a flow that is still to send. */
  public static Optional<Long> firstToSend(Snapshot view, FlowId flow) {
    return view.find(FIRST_TO_SEND, row -> row.integer(1), flow.value());
  }

  /** The entry's digest. An omitted body is read for it and not retained. */
  public static Digest digest(Snapshot view, OutboxEntry entry) {
    return (entry.hasBody() ? entry : find(view, entry.eventId()).orElseThrow()).digest();
  }

  public static OutboxEntry entry(Row row) {
    return new OutboxEntry(
        row.integer("position"),
        new EventId(row.text("event_id")),
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        row.text("body"),
        row.optionalText("traceparent").flatMap(TraceParent::parse),
        row.flag("accepted"),
        Optional.empty(),
        new Times(row.time("committed_at"), row.time("accepted_at")),
        Optional.empty(),
        false);
  }
}
