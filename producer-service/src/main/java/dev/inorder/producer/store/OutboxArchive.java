package dev.inorder.producer.store;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.kit.database.Archive;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import java.util.List;

/**
 * The tables {@code archive} (whole built-in flows) and {@code typed_archive} (single events) of
 * producer.db. Events return to the outbox when the consumer needs them again.
 */
public final class OutboxArchive {
  private static final String LAST =
      """
      SELECT position, coalesce(committed_at, 0) FROM outbox
      WHERE position > ? ORDER BY position LIMIT 1 OFFSET ?\
      """;

  /** The last event of all stays: by its position the next one is numbered. */
  private static final String FINISHED =
      """
      SELECT first.flow_id, 0 FROM outbox AS first JOIN flow USING (flow_id)
      WHERE first.position > ?1 AND first.position <= ?2 AND first.seq = 1
      AND flow.type IS NULL AND flow.state IN (?4)
      AND flow.seq = coalesce(
        (SELECT applied FROM ahead WHERE flow_id = first.flow_id AND applied > flow.applied),
        flow.applied
      )
      AND NOT EXISTS (SELECT 1 FROM diverged WHERE diverged.flow_id = first.flow_id)
      AND NOT EXISTS (
        SELECT 1 FROM outbox AS step WHERE step.flow_id = first.flow_id
        AND (step.accepted = 0 OR step.committed_at >= ?3
            OR NOT json_valid(step.body)
          OR step.position = (SELECT max(position) FROM outbox)
          OR EXISTS (SELECT 1 FROM redelivery WHERE redelivery.event_id = step.event_id))
      )\
      """;

  /** A flow with a damaged body stays where it can be repaired. PostgreSQL sees only a cut one. */
  private static final String FINISHED_SHARED =
      FINISHED.replace("json_valid(step.body)", "step.body LIKE '{%}'");

  private static final String ADD =
      """
      INSERT INTO archive (flow_id, steps)
      SELECT flow_id, json_group_array(
        json_array(position, committed_at, accepted_at - committed_at, event_id, seq,
          body ->> 'kind', json(body -> 'payload'), body ->> 'schema')
        ORDER BY seq
      )
      FROM outbox WHERE flow_id IN (?) GROUP BY flow_id\
      """;

  /** A server has room: the rows stay as they are, in a table that nobody writes. */
  private static final String ADD_SHARED =
      """
      INSERT INTO archive (position, event_id, flow_id, seq, body, committed_at, accepted_at)
      SELECT position, event_id, flow_id, seq, body, committed_at, accepted_at
      FROM outbox WHERE flow_id IN (?)\
      """;

  private static final String REMOVE_FROM_OUTBOX = "DELETE FROM outbox WHERE flow_id IN (?)";

  /** Events that other tables refer to stay, without holding back the rest of their flow. */
  private static final String DUE_TYPED =
      """
      SELECT event_id, bytes FROM (
        SELECT position, event_id, flow_id, seq, octet_length(body) AS bytes FROM outbox
        WHERE position > ?1 AND position <= ?2 AND position < (SELECT max(position) FROM outbox)
        AND accepted = 1 AND committed_at < ?3
      ) AS step
      WHERE (
        SELECT type IS NOT NULL AND (step.seq <= applied
          OR step.seq <= (SELECT applied FROM ahead WHERE flow_id = step.flow_id))
        FROM flow WHERE flow_id = step.flow_id
      )
      AND NOT EXISTS (SELECT 1 FROM diverged WHERE flow_id = step.flow_id)
      AND NOT EXISTS (SELECT 1 FROM redelivery WHERE event_id = step.event_id)
      AND NOT EXISTS (SELECT 1 FROM quarantine WHERE event_id = step.event_id)
      ORDER BY position\
      """;

  private static final String ADD_TYPED =
      """
      INSERT INTO typed_archive
        (position, event_id, flow_id, seq, body, committed_at, accepted_at, history)
      SELECT position, event_id, flow_id, seq, body, committed_at, accepted_at, history
      FROM outbox WHERE event_id IN (?)\
      """;
  private static final String REMOVE_TYPED_FROM_OUTBOX = "DELETE FROM outbox WHERE event_id IN (?)";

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
      SELECT event_id, flow_id, seq, octet_length(body), body FROM builtin_archived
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

  private OutboxArchive() {}

  /** The archive of a database. */
  public static Archive of(Database database) {
    return new Archive(
        LAST,
        List.of(
            new Archive.Rule(
                database.isShared() ? FINISHED_SHARED : FINISHED,
                database.isShared() ? ADD_SHARED : ADD,
                REMOVE_FROM_OUTBOX),
            new Archive.Rule(DUE_TYPED, ADD_TYPED, REMOVE_TYPED_FROM_OUTBOX)),
        FlowShape.RESERVATION.endStates());
  }

  /** The events that flows have under some ids. */
  static List<RecordedEvent> findEvents(Snapshot view, List<FlowId> flows, List<EventId> events) {
    return view.list(
        FIND_BODIES,
        RecordedEvent::read,
        flows.stream().map(FlowId::value).toList(),
        events.stream().map(EventId::value).toList());
  }

  /** Moves a range of a typed flow, or all of a built-in flow, back to its outbox positions. */
  static void bringBack(Transaction tx, FlowId flow, long fromSeq, long toSeq) {
    if (tx.change(BRING_BACK, flow.value()) > 0) {
      tx.change(REMOVE, flow.value());
    } else if (tx.change(BRING_BACK_TYPED, flow.value(), fromSeq, toSeq) > 0) {
      tx.change(REMOVE_TYPED, flow.value(), fromSeq, toSeq);
    }
  }
}
