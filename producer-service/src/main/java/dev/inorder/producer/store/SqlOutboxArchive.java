package dev.inorder.producer.store;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.SqlArchiveRules;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.Archive;
import java.util.List;

/** The producer's archive. Events return to the outbox when the consumer needs them again. */
public final class SqlOutboxArchive {
  private static final String IS_SETTLED =
      "step.accepted = 1 AND NOT EXISTS (SELECT 1 FROM redelivery WHERE event_id = step.event_id)";

  private static final String IS_FLOW_DUE =
      """
      flow.seq = coalesce(
        (SELECT applied FROM ahead WHERE flow_id = first.flow_id AND applied > flow.applied),
        flow.applied
      ) AND NOT EXISTS (SELECT 1 FROM diverged WHERE flow_id = first.flow_id)\
      """;

  /** Events that other tables refer to stay, without holding back the rest of their flow. */
  private static final String IS_EVENT_DUE =
      """
      (step.seq <= (SELECT applied FROM flow WHERE flow_id = step.flow_id)
        OR step.seq <= (SELECT applied FROM ahead WHERE flow_id = step.flow_id))
      AND NOT EXISTS (SELECT 1 FROM diverged WHERE flow_id = step.flow_id)
      AND NOT EXISTS (SELECT 1 FROM quarantine WHERE event_id = step.event_id)\
      """;

  private static final SqlArchiveRules.Columns COLUMNS =
      new SqlArchiveRules.Columns(
          "committed_at",
          "committed_at, accepted_at - committed_at",
          "",
          "committed_at, accepted_at",
          "committed_at, accepted_at, history");

  public static final Archive ARCHIVE =
      new SqlArchiveRules("outbox", "flow", COLUMNS, IS_SETTLED, IS_FLOW_DUE, IS_EVENT_DUE)
          .archive();

  /** Nothing of a flow comes back if another one has used an event_id of it since. */
  private static final String BRING_BACK =
      """
      INSERT INTO outbox (position, event_id, flow_id, seq, body, accepted, committed_at, accepted_at)
      SELECT position, event_id, flow_id, seq, body, accepted, committed_at, accepted_at
      FROM builtin_archived WHERE flow_id = ?1 AND NOT EXISTS (
        SELECT 1 FROM builtin_archived AS step WHERE flow_id = ?1 AND coalesce(
          (SELECT position FROM outbox WHERE event_id = step.event_id),
          (SELECT position FROM typed_archive WHERE event_id = step.event_id)
        ) IS NOT NULL
      )\
      """;

  private static final String FIND_BODIES =
      """
      SELECT event_id, flow_id, seq, octet_length(body) AS bytes, body FROM builtin_archived
      WHERE flow_id IN (?)
      AND event_id IN (?)\
      """;

  private static final String REMOVE = "DELETE FROM archive WHERE flow_id = ?";

  private static final String BRING_BACK_TYPED =
      """
      INSERT INTO outbox
        (position, event_id, flow_id, seq, body, accepted, committed_at, accepted_at, history)
      SELECT position, event_id, flow_id, seq, body, 1, committed_at, accepted_at, history
      FROM typed_archive WHERE flow_id = ? AND seq BETWEEN ? AND ?\
      """;
  private static final String REMOVE_TYPED =
      "DELETE FROM typed_archive WHERE flow_id = ? AND seq BETWEEN ? AND ?";

  private SqlOutboxArchive() {}

  /** The events that flows have under some ids. */
  public static List<SqlRecordedEvent> findEvents(
      Snapshot view, List<FlowId> flows, List<EventId> events) {
    return view.list(
        FIND_BODIES,
        SqlRecordedEvent::read,
        flows.stream().map(FlowId::value).toList(),
        events.stream().map(EventId::value).toList());
  }

  /** Moves a range of a typed flow, or all of a built-in flow, back to its outbox positions. */
  public static void bringBack(Transaction tx, FlowId flow, long fromSeq, long toSeq) {
    if (tx.change(BRING_BACK, flow.value()) > 0) {
      tx.change(REMOVE, flow.value());
    } else if (tx.change(BRING_BACK_TYPED, flow.value(), fromSeq, toSeq) > 0) {
      tx.change(REMOVE_TYPED, flow.value(), fromSeq, toSeq);
    }
  }
}
