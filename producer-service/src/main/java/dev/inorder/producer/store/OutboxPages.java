package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.producer.Outbox.Filter;
import dev.inorder.producer.Outbox.Which;
import dev.inorder.producer.OutboxEntry;
import java.util.List;

/** The queries behind {@code GET /outbox}. */
final class OutboxPages {
  private static final String TO_SEND =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE accepted = 0 AND position > ? ORDER BY position LIMIT ?\
      """;
  private static final String LIST =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE position > ? ORDER BY position LIMIT ?\
      """;
  private static final String LIST_ACCEPTED =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE accepted = 1 AND position > ? ORDER BY position LIMIT ?\
      """;
  private static final String LIST_OF_FLOW =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE flow_id = ?1 AND position > ?2
      UNION ALL
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM archived WHERE flow_id = ?1 AND position > ?2
      ORDER BY seq LIMIT ?3\
      """;
  private static final String LIST_ACCEPTED_OF_FLOW =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE accepted = 1 AND flow_id = ?1 AND position > ?2
      UNION ALL
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM archived WHERE flow_id = ?1 AND position > ?2
      ORDER BY seq LIMIT ?3\
      """;
  private static final String LIST_TO_SEND_OF_FLOW =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE accepted = 0 AND flow_id = ? AND position > ? ORDER BY seq LIMIT ?\
      """;

  private static final String LIST_QUARANTINED =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE event_id IN (SELECT event_id FROM quarantine WHERE holds = 1)
      AND position > ? ORDER BY position LIMIT ?\
      """;
  private static final String LIST_QUARANTINED_OF_FLOW =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, accepted,
        committed_at, accepted_at
      FROM outbox WHERE event_id IN (SELECT event_id FROM quarantine WHERE holds = 1 AND flow_id = ?)
      AND position > ? ORDER BY position LIMIT ?\
      """;

  private OutboxPages() {}

  static List<OutboxEntry> list(Snapshot view, Filter filter, long after, int limit) {
    return filter.flow().isPresent()
        ? listOfFlow(view, filter.flow().get(), filter.which(), after, limit)
        : list(view, filter.which(), after, limit);
  }

  private static List<OutboxEntry> list(Snapshot view, Which which, long after, int limit) {
    var sql =
        switch (which) {
          case ALL -> LIST;
          case ACCEPTED -> LIST_ACCEPTED;
          case TO_SEND -> TO_SEND;
          case QUARANTINED -> LIST_QUARANTINED;
        };
    return view.list(sql, OutboxTable::entry, after, limit);
  }

  private static List<OutboxEntry> listOfFlow(
      Snapshot view, FlowId flow, Which which, long after, int limit) {
    var sql =
        switch (which) {
          case ALL -> LIST_OF_FLOW;
          case ACCEPTED -> LIST_ACCEPTED_OF_FLOW;
          case TO_SEND -> LIST_TO_SEND_OF_FLOW;
          case QUARANTINED -> LIST_QUARANTINED_OF_FLOW;
        };
    return view.list(sql, OutboxTable::entry, flow.value(), after, limit);
  }
}
