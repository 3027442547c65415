package dev.inorder.consumer.subscription.activity;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.storage.Database;
import java.util.List;

/**
 * Finds the open transactions of a subscription's SQL workers, in all sources, by the shared lock
 * that {@code take} holds from before it looks for a pause.
 */
public record SqlWorkerSessions(Database database) {
  private static final int LISTED = 100;

  /**
   * A transaction without an ID that is between statements has taken nothing, and its next call
   * will see the pause. Only some roles may read the state, but all may see that it has no
   * snapshot.
   */
  private static final String OPEN =
      """
      SELECT held.pid, usename, nullif(application_name, ''), CAST(date_part('epoch', xact_start) * 1000 AS bigint)
      FROM pg_catalog.pg_locks AS held LEFT JOIN pg_catalog.pg_stat_activity AS own ON own.pid = held.pid
      WHERE locktype = 'advisory' AND database = (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database())
        AND classid = CAST('subscription' AS regclass) AND objid = CAST(hashint8(CAST(? AS bigint)) AS oid) AND objsubid = 2
        AND (own.pid IS NULL OR backend_xid IS NOT NULL OR backend_xmin IS NOT NULL AND state IS DISTINCT FROM 'idle in transaction')
      ORDER BY 4, 1 LIMIT ?\
      """;

  public List<Activity> activity(Subscription paused) {
    return database.read(view ->
        view.<Activity>list(
            OPEN,
            row ->
                new Activity.WorkerTransaction(
                    row.optionalText(1).map(Long::valueOf),
                    row.optionalText(2),
                    row.optionalText(3),
                    row.time(4)),
            paused.id(),
            LISTED));
  }
}
