package dev.inorder.consumer.store;

import dev.inorder.consumer.InboxEntry;
import dev.inorder.event.Event;
import dev.inorder.event.FlowShape;
import dev.inorder.kit.database.Archive;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Snapshot;
import java.util.List;

/**
 * The tables {@code archive} and {@code typed_archive} of consumer.db. Projections and effects stay
 * where they are, so that everything that was done can be read there for ever.
 */
public final class InboxArchive {
  private static final String LAST =
      """
      SELECT position, coalesce(received_at, 0) FROM inbox
      WHERE position > ? ORDER BY position LIMIT 1 OFFSET ?\
      """;

  /** The last event of all stays: by its position the next one is numbered. */
  private static final String FINISHED =
      """
      SELECT first.flow_id, 0 FROM inbox AS first JOIN projection USING (flow_id)
      WHERE first.position > ?1 AND first.position <= ?2 AND first.seq = 1
      AND projection.type IS NULL AND projection.state IN (?4)
      AND NOT EXISTS (
        SELECT 1 FROM inbox AS step WHERE step.flow_id = first.flow_id
        AND (step.state <> 'applied' OR step.received_at >= ?3
            OR NOT json_valid(step.body)
          OR step.position = (SELECT max(position) FROM inbox))
      )\
      """;

  /** A flow with a damaged body stays where it can be repaired. PostgreSQL sees only a cut one. */
  private static final String FINISHED_SHARED =
      FINISHED.replace("json_valid(step.body)", "step.body LIKE '{%}'");

  private static final String ADD =
      """
      INSERT INTO archive (flow_id, steps)
      SELECT flow_id, json_group_array(
        json_array(position, received_at, event_id, seq,
          body ->> 'kind', json(body -> 'payload'), body ->> 'schema')
        ORDER BY seq
      )
      FROM inbox WHERE flow_id IN (?) GROUP BY flow_id\
      """;

  /** A server has room: the rows stay as they are, in a table that nobody writes. */
  private static final String ADD_SHARED =
      """
      INSERT INTO archive (position, event_id, flow_id, seq, body, received_at)
      SELECT position, event_id, flow_id, seq, body, received_at
      FROM inbox WHERE flow_id IN (?)\
      """;

  private static final String REMOVE_FROM_INBOX = "DELETE FROM inbox WHERE flow_id IN (?)";

  /** Applied events, whether or not their flow is finished. */
  private static final String DUE_TYPED =
      """
      SELECT event_id, octet_length(body) FROM inbox
      WHERE position > ?1 AND position <= ?2 AND position < (SELECT max(position) FROM inbox)
      AND state = 'applied' AND received_at < ?3
      AND (SELECT type FROM projection WHERE flow_id = inbox.flow_id) IS NOT NULL
      ORDER BY position\
      """;

  private static final String ADD_TYPED =
      """
      INSERT INTO typed_archive (position, event_id, flow_id, seq, body, received_at)
      SELECT position, event_id, flow_id, seq, body, received_at
      FROM inbox WHERE event_id IN (?)\
      """;
  private static final String REMOVE_TYPED_FROM_INBOX = "DELETE FROM inbox WHERE event_id IN (?)";

  private static final String FIND_ALIKE =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, state, reason, received_at
      FROM builtin_archived WHERE flow_id IN (?)
      AND (event_id IN (?)
        OR seq IN (SELECT CAST(value AS bigint) FROM json_each(?)))\
      """;

  private InboxArchive() {}

  /** The archive of a database. */
  public static Archive of(Database database) {
    return new Archive(
        LAST,
        List.of(
            new Archive.Rule(
                database.isShared() ? FINISHED_SHARED : FINISHED,
                database.isShared() ? ADD_SHARED : ADD,
                REMOVE_FROM_INBOX),
            new Archive.Rule(DUE_TYPED, ADD_TYPED, REMOVE_TYPED_FROM_INBOX)),
        FlowShape.RESERVATION.endStates());
  }

  /** All that some events have in common with what their flows have here, and some more of it. */
  static List<InboxEntry> findAlike(Snapshot view, List<Event> events) {
    return view.list(
        FIND_ALIKE,
        InboxTable::entry,
        events.stream().map(event -> event.flowId().value()).distinct().toList(),
        events.stream().map(event -> event.eventId().value()).toList(),
        events.stream().map(Event::seq).distinct().toList());
  }
}
