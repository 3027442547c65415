package dev.inorder.consumer.progress;

import dev.inorder.consumer.store.EffectTable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Translates a progress position that the first release gave on PostgreSQL, where it went by
 * transaction IDs. Otherwise the first request after an upgrade would restart the feed.
 */
final class SqlReleasedCursor {
  private static final Pattern TEXT =
      Pattern.compile("([^.]+)\\.(\\d{1,19})-(\\d{1,18})\\.([^.]+)\\.\\d{1,20}-\\d{1,18}");

  /** The last effect before the first unread one. Those written since have no transaction ID. */
  private static final String LAST_READ =
      """
      SELECT coalesce(max(position), 0) FROM effect WHERE position <= coalesce(
        (SELECT min(position + 0) - 1 FROM effect
          WHERE transaction IS NOT NULL AND (transaction, position) > (CAST(?1 AS xid8), ?2)),
        (SELECT position FROM effect WHERE transaction IS NOT NULL ORDER BY position DESC LIMIT 1)
      )\
      """;

  private SqlReleasedCursor() {}

  /** The position of the effect after which to go on, if this database gave the text. */
  static Optional<Long> lastEffect(Snapshot view, String incarnation, String text) {
    var parts = TEXT.matcher(text);
    if (view.dialect() != Dialect.POSTGRES || !parts.matches()) {
      return Optional.empty();
    }
    long position = Long.parseLong(parts.group(3));
    return parts.group(1).equals(incarnation)
            && parts.group(4).equals(EffectTable.markOf(view, position))
        ? view.find(LAST_READ, row -> row.integer(1), parts.group(2), position)
        : Optional.empty();
  }
}
