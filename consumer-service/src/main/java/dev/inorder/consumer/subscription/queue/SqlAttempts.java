package dev.inorder.consumer.subscription.queue;

import dev.inorder.storage.Dialect;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Records a sender's attempts in the queue, while the subscription's feed row is locked. */
final class SqlAttempts {
  /**
   * Removes each run that is still exactly the start of its flow's queue. A restore or a replay can
   * add rows while a run is in flight, and it is then sent again.
   */
  private static final String REMOVE_RUNS =
      """
      DELETE FROM subscription_event WHERE ctid = ANY (ARRAY(
        SELECT unnest(addresses) FROM unnest(?2::text[], ?3::text[], ?4::bigint[]) AS run (id, seqs, length), LATERAL (
          SELECT array_agg(ctid) AS addresses, array_agg(seq) AS queued FROM (
            SELECT ctid, seq FROM subscription_event WHERE subscription = ?1 AND flow_id = id ORDER BY seq LIMIT length
          ) AS first
        ) AS found WHERE queued = CAST(translate(seqs, '[]', '{}') AS bigint[])
      )) RETURNING flow_id, seq\
      """;

  private static final Sql PROMOTE =
      new Sql(
          SubscriptionEventTable.PROMOTE,
          """
          UPDATE subscription_event SET ready = 1 WHERE retry_at IS NULL AND ctid = ANY (ARRAY(
            SELECT (SELECT ctid FROM subscription_event WHERE subscription = own AND flow_id = id AND seq > last ORDER BY seq LIMIT 1)
            FROM unnest(?1::bigint[], ?2::text[], ?3::bigint[]) AS given (own, id, last)
          ))\
          """);

  /** Counting makes the old cursors go first, in case a new one has the same key. */
  private static final Sql MOVE_CURSOR =
      new Sql(
          """
          INSERT INTO subscription_cursor (subscription, flow_id, seq) VALUES (?, ?, ?)
          ON CONFLICT (subscription, flow_id) DO UPDATE SET seq = excluded.seq\
          """,
          """
          WITH given AS (
            SELECT * FROM unnest(?1::bigint[], ?2::text[], ?3::bigint[]) AS given (own, id, last)
          ), replaced AS (
            DELETE FROM subscription_cursor WHERE ctid = ANY (ARRAY(
              SELECT (
                SELECT ctid FROM subscription_cursor WHERE subscription = own AND flow_id = id
                ORDER BY seq DESC LIMIT 1
              ) FROM given
            )) RETURNING 1
          )
          INSERT INTO subscription_cursor (subscription, flow_id, seq)
          SELECT * FROM given WHERE (SELECT count(*) FROM replaced) >= 0\
          """);

  private static final String FAIL =
      """
      UPDATE subscription_event
      SET ready = 0, attempts = attempts + 1, error = ?4, failed_at = ?5, retry_at = ?6,
        first_failed_at = CASE WHEN attempts = 0 THEN ?5 ELSE coalesce(first_failed_at, failed_at) END
      WHERE subscription = ?1 AND flow_id = ?2 AND seq = ?3\
      """;

  private SqlAttempts() {}

  /** An event that was skipped meanwhile, or handled by another consumer, is left alone. */
  static void record(Transaction tx, long id, List<Attempt> attempts) {
    Map<String, List<Long>> handled = new HashMap<>();
    List<List<?>> failed = new ArrayList<>();
    for (var attempt : attempts) {
      var flow = attempt.event().flow().value();
      long seq = attempt.event().seq();
      switch (attempt) {
        case Attempt.Handled ignored ->
            handled.computeIfAbsent(flow, key -> new ArrayList<>()).add(seq);
        case Attempt.Failed(var event, var error, var at, var retryAt) ->
            failed.add(List.of(id, flow, seq, error, at.toEpochMilli(), retryAt.toEpochMilli()));
      }
    }
    if (!failed.isEmpty()) {
      tx.changeEach(FAIL, failed);
    }
    if (!handled.isEmpty()) {
      var ends =
          remove(tx, id, handled).entrySet().stream()
              .map(end -> List.of(id, end.getKey(), end.getValue()))
              .toList();
      tx.changeEach(PROMOTE, ends);
      tx.changeEach(MOVE_CURSOR, ends);
    }
  }

  /** Returns the last seq that it has removed from each flow. */
  private static Map<String, Long> remove(Transaction tx, long id, Map<String, List<Long>> runs) {
    Map<String, Long> ends = new HashMap<>();
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.list(
              REMOVE_RUNS,
              row -> Map.entry(row.text(1), row.integer(2)),
              id,
              TextArray.of(runs.keySet(), flow -> flow),
              TextArray.of(runs.values(), List::toString),
              runs.values().stream().mapToLong(List::size).toArray())
          .forEach(row -> ends.merge(row.getKey(), row.getValue(), Math::max));
    } else {
      runs.forEach((flow, seqs) -> {
        for (long seq : seqs) {
          if (tx.change(SubscriptionEventTable.REMOVE, id, flow, seq) == 1) {
            ends.put(flow, seq);
          }
        }
      });
    }
    return ends;
  }
}
