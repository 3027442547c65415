package dev.inorder.consumer.inspect;

import dev.inorder.consumer.continuity.DoubtfulDuplicateTable;
import dev.inorder.consumer.continuity.RestoredTypeTable;
import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.StoredTime;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** Counts one source's events and stalled flows. */
public record OverviewStore(Database database) {
  /**
   * What is to apply is indexed flow by flow, not by its age: an index for that would cost every
   * event something, and looking at each of the first so many costs a millisecond.
   */
  private static final Sql TOTALS =
      SqlUnappliedEvents.onPending(
          """
          SELECT
            accepted,
            applied,
            (SELECT received_at FROM inbox ORDER BY position LIMIT 1) AS oldest,
            (SELECT received_at FROM inbox WHERE position = (
              SELECT min(position) FROM (
                SELECT position FROM %1$s WHERE state <> 'applied' LIMIT ?1
              ) AS waiting
            )) AS oldest_to_apply,
            (SELECT count(*) FROM (SELECT 1 FROM stall WHERE reason IS NULL LIMIT ?1) AS gap) AS gap_flows,
            (SELECT since FROM stall WHERE reason IS NULL AND schema IS NULL ORDER BY since LIMIT 1) AS oldest_gap
          FROM ledgers\
          """);

  private static final String COUNT_BLOCKED =
      """
      SELECT reason, count(*) FROM (SELECT reason FROM stall WHERE reason > '' LIMIT ?) AS blocked
      GROUP BY reason\
      """;

  /** What there is at this moment, found in a few milliseconds however much it is. */
  public InboxTotals totals() {
    return database.read(view -> {
      Map<Word, Long> blocked =
          view.map(
              COUNT_BLOCKED,
              row -> StallTable.reason(row.text(1)),
              row -> row.integer(2),
              InboxTotals.COUNTED_UP_TO);
      return view.one(TOTALS.in(view), row -> totals(row, blocked), InboxTotals.COUNTED_UP_TO);
    });
  }

  /**
   * The signs of a restore that an operator may not know of.
   *
   * @param rollbacks those that a producer or another source has revealed
   * @param doubtfulFlows see {@link DoubtfulDuplicateTable}
   */
  public record Warnings(long rollbacks, long doubtfulFlows) {}

  /** Those that are dated much later are left out, because they would never end. */
  public Warnings warningsSince(Instant time) {
    var last = time.plus(Duration.ofDays(3));
    return database.read(view ->
        new Warnings(
            RestoredTypeTable.countRollbacks(view, time, last),
            DoubtfulDuplicateTable.count(view, time, last)));
  }

  private static InboxTotals totals(Row row, Map<Word, Long> blocked) {
    return new InboxTotals(
        row.integer("accepted"),
        row.integer("applied"),
        row.time("oldest"),
        row.time("oldest_to_apply"),
        row.integer("gap_flows"),
        row.optionalText("oldest_gap").map(StoredTime::parse),
        blocked);
  }
}
