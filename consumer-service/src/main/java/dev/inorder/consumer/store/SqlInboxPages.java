package dev.inorder.consumer.store;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.InboxEntry.Filter;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.flowtypes.SqlEventPages;
import dev.inorder.flowtypes.SqlEventPages.PageKey;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The queries behind {@code GET /inbox}. A flow's events can arrive in any order, so its page is
 * merged from its first 16 events and a range of a paging index, on SQLite one for each state. The
 * expressions with {@code + 0} are those of the indexes.
 */
public final class SqlInboxPages {
  private static final String ALL =
      """
      SELECT position, event_id, octet_length(body) FROM inbox
      WHERE position > ? ORDER BY position LIMIT ?\
      """;
  private static final Query IN_STATE =
      new Query(
          """
          SELECT position, event_id, octet_length(body) FROM %1$s
          WHERE %2$s AND position > ?3 ORDER BY position LIMIT ?4\
          """);
  private static final Query OF_FLOW =
      new Query(
          """
          SELECT position, event_id, octet_length(body) FROM %1$s
          WHERE flow_id = ?1 AND seq <= 16 AND %2$s AND position + 0 > ?3
          UNION ALL SELECT * FROM (
            SELECT position, event_id, octet_length(body) FROM %1$s
            WHERE flow_id = ?1 AND seq + 0 > 16 AND %2$s AND position + 0 > ?3
            ORDER BY position + 0 LIMIT (SELECT ?4)
          ) AS later\
          """);

  private static final String ARCHIVED_OF_FLOW =
      """
      SELECT position, event_id, octet_length(body) FROM archived
      WHERE flow_id = ?1 AND seq <= 16 AND position + 0 > ?2
      UNION ALL SELECT * FROM (
        SELECT position, event_id, octet_length(body) FROM typed_archive
        WHERE flow_id = ?1 AND seq + 0 > 16 AND position + 0 > ?2 ORDER BY position + 0 LIMIT (SELECT ?3)
      ) AS later\
      """;

  private static final SqlEventPages<InboxEntry> PAGES =
      new SqlEventPages<>(
          "inbox",
          "position, event_id, flow_id, seq, body, traceparent, state, reason, received_at, committed_at",
          InboxTable::entry);

  private SqlInboxPages() {}

  /** A query whose table and condition depend on the engine and the state. */
  private record Query(String template) {
    List<PageKey> list(
        Snapshot view, String flow, Optional<InboxState> state, long after, int limit) {
      var word = state.map(InboxState::word).orElse("");
      return view.list(sql(view.dialect(), state), PageKey::read, flow, word, after, limit);
    }

    /** With {@code = 'applied'}, PostgreSQL would expect few rows and sort them all. */
    private String sql(Dialect dialect, Optional<InboxState> state) {
      if (state.isEmpty()) {
        return template.formatted("inbox", "true");
      }
      if (dialect == Dialect.SQLITE) {
        return template.formatted("inbox", "state = ?2");
      }
      return state.get() == InboxState.APPLIED
          ? template.formatted("inbox", "state NOT IN ('pending', 'blocked')")
          : template.formatted("inbox_unapplied", "state = ?2");
    }
  }

  public static List<InboxEntry> list(Snapshot view, Filter filter, long after, int limit) {
    return PAGES.load(view, keys(view, filter, after, limit), filter.flow(), limit).stream()
        .sorted(Comparator.comparingLong(InboxEntry::position))
        .toList();
  }

  public static List<InboxEntry> listBySeq(Snapshot view, FlowId flow, long afterSeq, int limit) {
    return PAGES.listBySeq(view, flow, afterSeq, limit);
  }

  private static List<PageKey> keys(Snapshot view, Filter filter, long after, int limit) {
    if (filter.flow().isEmpty()) {
      return filter.state().isPresent()
          ? IN_STATE.list(view, "", filter.state(), after, limit)
          : view.list(ALL, PageKey::read, after, limit);
    }
    var flow = filter.flow().get().value();
    var states = filter.state().map(List::of).orElseGet(() -> List.of(InboxState.values()));
    List<PageKey> keys = new ArrayList<>();
    if (view.dialect() == Dialect.POSTGRES) {
      keys.addAll(OF_FLOW.list(view, flow, filter.state(), after, limit));
    } else {
      states.forEach(
          state -> keys.addAll(OF_FLOW.list(view, flow, Optional.of(state), after, limit)));
    }
    if (states.contains(InboxState.APPLIED)) {
      keys.addAll(view.list(ARCHIVED_OF_FLOW, PageKey::read, flow, after, limit));
    }
    return keys;
  }
}
