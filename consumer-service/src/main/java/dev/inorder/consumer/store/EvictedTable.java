package dev.inorder.consumer.store;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.InboxState;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.SqlEventPages.PageKey;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table {@code evicted}, and what an eviction does to the inbox. */
public final class EvictedTable {
  private static final String ADD =
      """
      INSERT INTO evicted (position, inbox_position, state, body)
      VALUES ((SELECT max(position) FROM act), ?, ?, ?)\
      """;

  private static final String REMOVE = "DELETE FROM inbox WHERE position = ?";

  private static final String IS_EVICTED =
      "SELECT 1 FROM evicted WHERE inbox_position = ? AND body = ?";

  private static final List<String> REPLACE =
      List.of(
          "UPDATE inbox SET body = ? WHERE position = ?",
          "UPDATE typed_archive SET body = ? WHERE position = ?");

  private static final String AFTER_LAST =
      """
      SELECT inbox_position + 1 FROM evicted
      WHERE inbox_position > coalesce((SELECT max(position) FROM inbox), 0)
      ORDER BY inbox_position DESC LIMIT 1\
      """;

  private static final String RENUMBER = "UPDATE inbox SET position = ? WHERE event_id = ?";

  private static final String SIZES =
      """
      SELECT position, event_id, octet_length(body) FROM evicted JOIN act USING (position)
      WHERE flow_id = coalesce(?, flow_id) AND position > ? ORDER BY position LIMIT ?\
      """;

  private static final String FIND =
      """
      SELECT position, at, act, flow_id, schema, actor, reason, event_id, seq, digest, subscription, state, body
      FROM evicted JOIN act USING (position) WHERE position = ?\
      """;

  private EvictedTable() {}

  /** An applied row stays in the inbox: it keeps the event from being applied twice. */
  public static void evict(Transaction tx, InboxEntry entry, Signature by, Instant now) {
    OperatorActionTable.addOnEvent(tx, OperatorAction.What.EVICT, entry, by, now);
    tx.changeOne(ADD, entry.position(), entry.state().word(), entry.body());
    if (entry.state() != InboxState.APPLIED) {
      tx.changeOne(REMOVE, entry.position());
      ErasureTable.cancel(tx, entry.flowId(), entry.seq());
    }
  }

  /**
   * Whether a delivered event is the one that a damaged, applied row held. If the row was evicted,
   * it gets the body back.
   */
  public static boolean recognise(Transaction tx, InboxEntry entry, Event event) {
    if (entry.state() != InboxState.APPLIED || !entry.names(event) || !entry.isDamaged()) {
      return false;
    }
    boolean isEvicted = tx.exists(IS_EVICTED, entry.position(), entry.body());
    boolean isSame = SqlAppliedHistory.includes(tx, event).orElse(isEvicted);
    if (isSame && isEvicted) {
      REPLACE.forEach(sql -> tx.change(sql, event.body(), entry.position()));
    }
    return isSame;
  }

  /** Inserts into SQLite's inbox, which would reuse the position of an evicted last row. */
  public static void keepAfterEvicted(Transaction tx, List<InboxEntry> entries) {
    var position = tx.find(AFTER_LAST, row -> row.integer(1));
    if (position.isEmpty() || entries.isEmpty()) {
      InboxTable.keep(tx, entries);
      return;
    }
    InboxTable.keep(tx, entries.subList(0, 1));
    tx.changeOne(RENUMBER, position.get(), entries.getFirst().eventId().value());
    InboxTable.keep(tx, entries.subList(1, entries.size()));
  }

  public static List<OperatorAction.Evicted> list(
      Snapshot view, Optional<FlowId> flow, long after, int limit) {
    var keys = view.list(SIZES, PageKey::read, flow.map(FlowId::value), after, limit);
    var page = new ByteBudget().take(keys, PageKey::bytes);
    return page.stream().map(key -> view.one(FIND, EvictedTable::evicted, key.position())).toList();
  }

  private static OperatorAction.Evicted evicted(Row row) {
    return new OperatorAction.Evicted(
        OperatorActionTable.act(row), row.text("state"), row.text("body"));
  }

  /** Tells by a flow's history digest which event was applied where the stored body is damaged. */
  static final class SqlAppliedHistory {
    /** The whole flow is read inside a write transaction, so there are limits. */
    private static final int EVENT_LIMIT = 10_000;

    private static final int CHARACTER_LIMIT = 32 << 20;
    private static final int PAGE = 500;

    private SqlAppliedHistory() {}

    /** Empty if the flow is too large, has no digest, or has another damaged event. */
    static Optional<Boolean> includes(Snapshot view, Event event) {
      var flow = ProjectionTable.get(view, event.flowId());
      var base = BaseTable.find(view, event.flowId());
      var history = base.map(Base::history).orElse(History.START);
      long first = base.map(Base::seq).orElse(0L);
      long seq = first;
      long characters = 0;
      while (seq < flow.lastSeq()) {
        var page =
            SqlInboxPages.listBySeq(
                view, flow.flowId(), seq, Math.clamp(flow.lastSeq() - seq, 1, PAGE));
        if (page.isEmpty()
            || flow.lastSeq() - first > EVENT_LIMIT
            || characters > CHARACTER_LIMIT) {
          return Optional.empty();
        }
        for (var entry : page) {
          var step = entry.names(event) ? Optional.of(event) : entry.intact();
          history = step.map(history::then).orElse(History.UNKNOWN);
          characters += entry.body().length();
          seq = entry.seq();
        }
      }
      return history.digest().flatMap(digest -> flow.history().digest().map(digest::equals));
    }
  }
}
