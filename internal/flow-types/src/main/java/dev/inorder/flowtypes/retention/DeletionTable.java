package dev.inorder.flowtypes.retention;

import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;

/** The table {@code deletion}, whose one row says how far deletion has come. */
public final class DeletionTable {
  private static final String POSITION = "SELECT position FROM deletion";

  private static final String ADD =
      "UPDATE deletion SET events = events + ?1, position = CASE WHEN position < ?2 THEN ?2 ELSE position END";

  private static final String STARTED = "UPDATE deletion SET started_at_base = started_at_base + ?";

  private static final String TOTALS =
      """
      SELECT events, started_at_base, (SELECT count(*) FROM erasure WHERE erased_at IS NULL),
        (SELECT min(since) FROM erasure WHERE erased_at IS NULL)
      FROM deletion\
      """;

  private DeletionTable() {}

  /** The highest position that was deleted. */
  public static long position(Snapshot view) {
    return view.one(POSITION, row -> row.integer(1));
  }

  /**
   * Makes a deletion that has not seen this transaction's writes run again, or this one wait for
   * it.
   */
  public static void exclude(Transaction tx) {
    add(tx, 0, 0);
  }

  public static void startedAtBase(Transaction tx, long flows) {
    tx.defer(STARTED, flows);
  }

  static void add(Transaction tx, long events, long position) {
    tx.defer(ADD, events, position);
  }

  public static DeletionStore.Totals totals(Snapshot view) {
    return view.one(
        TOTALS,
        row ->
            new DeletionStore.Totals(row.integer(1), row.integer(2), row.integer(3), row.time(4)));
  }
}
