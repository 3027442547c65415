package dev.inorder.producer.relay;

import dev.inorder.flowtypes.SqlEventPages;
import dev.inorder.flowtypes.SqlEventPages.PageKey;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.Outbox.Filter;
import dev.inorder.producer.relay.Outbox.Which;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import java.util.Comparator;
import java.util.List;

/**
 * The queries behind {@code GET /outbox}. Within a flow positions rise with seq, so a cursor is
 * translated to a seq and each query reads one index range. {@code position + 0} keeps the planner
 * from scanning the primary key instead, and {@code accepted <> 0} from expecting so few rows that
 * it sorts them all.
 */
final class SqlOutboxPages {
  private static final String KEYS =
      """
      SELECT position, event_id, octet_length(body) FROM %s
      WHERE %s AND position > ? ORDER BY position LIMIT ?\
      """;

  private static final Sql UNACCEPTED = new Sql("outbox", "outbox_unaccepted");
  private static final String CURSOR =
      """
      SELECT flow_id, seq FROM outbox WHERE position = ?1
      UNION ALL SELECT flow_id, seq FROM typed_archive WHERE position = ?1\
      """;
  private static final String ALL_OF_FLOW =
      """
      SELECT position, event_id, octet_length(body) FROM outbox
      WHERE flow_id = ?1 AND seq > ?2 AND position + 0 > ?3 ORDER BY seq LIMIT (SELECT ?4)\
      """;

  /** SQLite reads the first 16 events, then a range of the index {@code outbox_page}. */
  private static final Sql BY_ACCEPTED_OF_FLOW =
      new Sql(
          """
          SELECT position, event_id, octet_length(body) FROM outbox
          WHERE flow_id = ?1 AND seq <= 16 AND accepted + 0 = ?5 AND position + 0 > ?3
          UNION ALL SELECT * FROM (
            SELECT position, event_id, octet_length(body) FROM outbox
            WHERE flow_id = ?1 AND accepted + 0 = ?5 AND seq + 0 > ?2 + 0 AND seq + 0 > 16
            AND position + 0 > ?3 ORDER BY seq + 0 LIMIT (SELECT ?4)
          ) AS later\
          """,
          """
          (SELECT position, event_id, octet_length(body) FROM outbox_unaccepted
            WHERE ?5 = 0 AND flow_id = ?1 AND seq > ?2 AND position + 0 > ?3
            ORDER BY seq LIMIT (SELECT ?4))
          UNION ALL
          (SELECT position, event_id, octet_length(body) FROM outbox
            WHERE ?5 = 1 AND flow_id = ?1 AND seq > ?2 AND position + 0 > ?3 AND accepted <> 0
            ORDER BY seq LIMIT (SELECT ?4))\
          """);

  private static final String QUARANTINED_OF_FLOW =
      """
      SELECT position, event_id, octet_length(body) FROM outbox
      WHERE event_id IN (SELECT event_id FROM quarantine WHERE holds = 1 AND flow_id = ?1)
      AND position + 0 > ?3 ORDER BY position + 0 LIMIT ?4\
      """;
  private static final String ARCHIVED_OF_FLOW =
      """
      SELECT position, event_id, octet_length(body) FROM builtin_archived
      WHERE flow_id = ?1 AND position + 0 > ?3
      UNION ALL SELECT * FROM (
        SELECT position, event_id, octet_length(body) FROM typed_archive
        WHERE flow_id = ?1 AND seq > ?2 AND position + 0 > ?3 ORDER BY seq LIMIT (SELECT ?4)
      ) AS typed\
      """;

  static final SqlEventPages<OutboxEntry> PAGES =
      new SqlEventPages<>(
          "outbox",
          "position, event_id, flow_id, seq, body, traceparent, accepted, committed_at, accepted_at",
          OutboxTable::entry);

  private SqlOutboxPages() {}

  static List<OutboxEntry> list(Snapshot view, Filter filter, long after, int limit) {
    var keys =
        filter.flow().isPresent()
            ? keysOfFlow(view, filter, after, limit)
            : view.list(query(view, filter.which()), PageKey::read, after, limit);
    return PAGES.load(view, keys, filter.flow(), limit).stream()
        .sorted(Comparator.comparingLong(OutboxEntry::position))
        .toList();
  }

  private static List<PageKey> keysOfFlow(Snapshot view, Filter filter, long after, int limit) {
    var flow = filter.flow().orElseThrow().value();
    long seq =
        view.find(CURSOR, row -> row.text(1).equals(flow) ? row.integer(2) : 0, after).orElse(0L);
    boolean accepted = filter.which() == Which.ACCEPTED;
    return queriesOfFlow(view, filter.which()).stream()
        .flatMap(sql -> view.list(sql, PageKey::read, flow, seq, after, limit, accepted).stream())
        .toList();
  }

  private static String query(Snapshot view, Which which) {
    return switch (which) {
      case ALL -> KEYS.formatted("outbox", "true");
      case ACCEPTED -> KEYS.formatted("outbox", "accepted <> 0");
      case TO_SEND -> KEYS.formatted(UNACCEPTED.in(view), "accepted = 0");
      case QUARANTINED ->
          KEYS.formatted("outbox", "event_id IN (SELECT event_id FROM quarantine WHERE holds = 1)");
    };
  }

  private static List<String> queriesOfFlow(Snapshot view, Which which) {
    return switch (which) {
      case ALL -> List.of(ALL_OF_FLOW, ARCHIVED_OF_FLOW);
      case ACCEPTED -> List.of(BY_ACCEPTED_OF_FLOW.in(view), ARCHIVED_OF_FLOW);
      case TO_SEND -> List.of(BY_ACCEPTED_OF_FLOW.in(view));
      case QUARANTINED -> List.of(QUARANTINED_OF_FLOW);
    };
  }
}
