package dev.inorder.consumer.store;

import dev.inorder.kit.database.Transaction;

/**
 * What is added to PostgreSQL's transaction IDs in {@code effect} and {@code stall}.
 *
 * <p>Restored rows carry the IDs of another server, which may be ahead of this one. The offset puts
 * new rows after them without rewriting any. It is stored in the columns' default expression.
 */
final class TransactionOffset {
  private static final String LOCK =
      "SELECT pg_advisory_xact_lock(CAST(CAST(to_regclass('effect') AS oid) AS bigint))";
  private static final String CURRENT =
      """
      SELECT coalesce(CAST(substring(pg_get_expr(adbin, adrelid) FROM '''([0-9]+)''') AS bigint), 0)
      FROM pg_attrdef JOIN pg_attribute ON attrelid = adrelid AND attnum = adnum
      WHERE adrelid = to_regclass('effect') AND attname = 'transaction'\
      """;
  private static final String HIGHEST_IF_AHEAD =
      """
      SELECT highest FROM (SELECT greatest(
        (SELECT transaction FROM effect ORDER BY transaction DESC LIMIT 1),
        (SELECT transaction FROM stall ORDER BY transaction DESC LIMIT 1)
      )::text::bigint AS highest) AS stored
      WHERE highest >= pg_snapshot_xmax(pg_current_snapshot())::text::bigint + ?\
      """;
  private static final String SET =
      """
      ALTER TABLE %s ALTER transaction
      SET DEFAULT (pg_current_xact_id()::text::bigint + '%s'::bigint)::text::xid8\
      """;

  private TransactionOffset() {}

  /** Returns the offset, after raising it if necessary. Needs READ COMMITTED. */
  static long adjust(Transaction tx) {
    tx.find(LOCK, _ -> true);
    long current = tx.find(CURRENT, row -> row.integer(1)).orElseThrow();
    var raised = tx.find(HIGHEST_IF_AHEAD, row -> row.integer(1), current);
    raised.ifPresent(offset -> {
      tx.change(SET.formatted("effect", offset));
      tx.change(SET.formatted("stall", offset));
    });
    return raised.orElse(current);
  }
}
