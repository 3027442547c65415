package dev.inorder.consumer.inbox;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.event.Event;
import dev.inorder.flowtypes.SqlArchiveRules;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.service.Archive;
import java.util.List;

/** The consumer's archive of applied events. Projections and effects stay where they are. */
public final class SqlInboxArchive {
  private static final String CONTEXT = "traceparent, committed_at";
  private static final SqlArchiveRules.Columns COLUMNS =
      new SqlArchiveRules.Columns(
          "received_at",
          "received_at",
          ", " + CONTEXT,
          "received_at, " + CONTEXT,
          "received_at, " + CONTEXT);

  public static final Archive ARCHIVE =
      new SqlArchiveRules("inbox", "projection", COLUMNS, "step.state = 'applied'", "true", "true")
          .archive();

  private static final String FIND_ALIKE =
      """
      SELECT position, event_id, flow_id, seq, body, traceparent, state, reason, received_at, committed_at
      FROM builtin_archived WHERE flow_id IN (?)
      AND (event_id IN (?)
        OR seq IN (SELECT CAST(value AS bigint) FROM json_each(?)))\
      """;

  private SqlInboxArchive() {}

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
