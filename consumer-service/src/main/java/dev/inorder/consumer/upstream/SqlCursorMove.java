package dev.inorder.consumer.upstream;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Optional;

/**
 * Moves a reader's cursor past a page, unless another process or an operator has changed the state
 * that the page was fetched for.
 *
 * @param from where the reader begins if this is its first page
 */
record SqlCursorMove(InboxSnapshot state, Feed.Page page, Definition.From from) {
  /**
   * While any long transaction is open, PostgreSQL keeps a dead version of this row for each page.
   * Reading the index backwards finds the live one without visiting them all.
   */
  static final Sql UPDATE =
      Sql.on(
          """
          UPDATE upstream SET cursor = ?1, version = version + 1, from_now = coalesce(from_now, ?2), lag = ?3,
            reported = CASE WHEN ?4 < 0 THEN reported ELSE ?4 END,
            erasure_cursor = CASE WHEN ?7 = 1 OR (?8 = 1 AND erasure_cursor = cursor) THEN ?1 ELSE '' END
          WHERE cursor = ?5 AND version = ?6%s\
          """,
          "", " AND ctid = (SELECT ctid FROM upstream ORDER BY one DESC LIMIT 1)");

  boolean write(Transaction tx) {
    return tx.change(UPDATE.in(tx), arguments().toArray()) == 1;
  }

  boolean isFromKnownSource() {
    return state.source().equals(Optional.of(page.source()));
  }

  /** The eight arguments of {@link #UPDATE}. */
  List<Object> arguments() {
    // A producer that was restored, or has forgotten this reader, hears of every action again.
    long reported =
        page.hasForgotten()
            ? 0
            : state.actions().isEmpty() ? -1 : state.actions().getLast().position();
    // A producer that does not know the reader's dropped types has left out their erasures.
    boolean keepsPastTypes = !page.hasForgotten();
    return List.of(
        page.cursor(),
        from == Definition.From.NOW,
        page.lag(),
        reported,
        state.cursor(),
        state.version(),
        page.coversStoredTypes(),
        keepsPastTypes);
  }
}
