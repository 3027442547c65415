package dev.inorder.producer.store;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.ReceiveWord;
import dev.inorder.flowtypes.StoredTime;
import dev.inorder.producer.model.FlowReport.Quarantined;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The table {@code quarantine}. An event that is being sent again stays in it, and does not hold
 * its flow.
 */
public final class QuarantineTable {
  private static final String ADD =
      """
      INSERT INTO quarantine (event_id, flow_id, seq, reason, since, last_at)
      SELECT event_id, flow_id, seq, ?1, ?2, ?2 FROM outbox WHERE event_id = ?3 AND accepted = 0
      ON CONFLICT (event_id) DO UPDATE
      SET reason = excluded.reason, last_at = excluded.last_at, refusals = quarantine.refusals + 1, holds = 1\
      """;

  /** So that who reports it as accepted at the same moment is in the way, and looks again. */
  private static final Sql KEEP_TO_SEND =
      new Sql(
          "UPDATE outbox SET accepted = 0 WHERE event_id = ? AND accepted = 0",
          """
          UPDATE outbox_pending SET seq = seq
          WHERE position = (SELECT position FROM outbox_log WHERE event_id = ?)\
          """);

  private static final String RELEASE = "UPDATE quarantine SET holds = 0 WHERE event_id = ?";
  private static final String REMOVE = "DELETE FROM quarantine WHERE event_id IN (?)";
  private static final String SELECT =
      "SELECT event_id, seq, reason, since, coalesce(last_at, since) AS last_at, refusals FROM quarantine";
  private static final String FIND = SELECT + " WHERE holds = 1 AND event_id = ?";
  private static final String FIND_FIRST_OF_FLOW =
      SELECT + " WHERE holds = 1 AND flow_id = ? ORDER BY seq LIMIT 1";

  private static final String MATCHING =
      """
      SELECT event_id, flow_id, seq, reason FROM quarantine
      WHERE holds = 1 AND event_id > ?1 AND reason = coalesce(?2, reason)
        AND substr(flow_id, 1, length(?3)) = ?3
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = quarantine.flow_id))
      ORDER BY event_id LIMIT ?5\
      """;

  private QuarantineTable() {}

  public static List<OperatorAction.Retried> matching(
      Snapshot view, OperatorAction.RetryFilter filter, int limit) {
    return view.list(
        MATCHING,
        row ->
            new OperatorAction.Retried(
                new EventId(row.text("event_id")),
                new FlowId(row.text("flow_id")),
                row.integer("seq"),
                row.text("reason")),
        filter.after().map(EventId::value).orElse(""),
        filter.reason().map(ReceiveWord::word),
        filter.flowPrefix(),
        filter.type().orElse(""),
        limit);
  }

  /** Adds an event that is {@linkplain #lockUnaccepted locked}, or counts its next refusal. */
  public static void add(Transaction tx, EventId event, ReceiveWord reason, Instant now) {
    tx.changeOne(ADD, reason.word(), now.toString(), event.value());
  }

  /** Makes a concurrent receipt for the event conflict with this transaction. */
  public static void lockUnaccepted(Transaction tx, EventId event) {
    tx.changeOne(KEEP_TO_SEND.in(tx), event.value());
  }

  /** Lets the event's flow go on until the event is refused again. */
  public static void release(Transaction tx, EventId event) {
    tx.change(RELEASE, event.value());
  }

  public static void remove(Transaction tx, List<EventId> events) {
    tx.defer(REMOVE, events.stream().map(EventId::value).toList());
  }

  public static Optional<Quarantined> find(Snapshot view, EventId event) {
    return view.find(FIND, QuarantineTable::quarantined, event.value());
  }

  public static Optional<Quarantined> findFirst(Snapshot view, FlowId flow) {
    return view.find(FIND_FIRST_OF_FLOW, QuarantineTable::quarantined, flow.value());
  }

  private static Quarantined quarantined(Row row) {
    return new Quarantined(
        new EventId(row.text("event_id")),
        row.integer("seq"),
        row.text("reason"),
        StoredTime.parse(row.text("since")),
        StoredTime.parse(row.text("last_at")),
        row.integer("refusals"));
  }
}
