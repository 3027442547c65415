package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.queue.QueueStore.Feed;
import dev.inorder.consumer.subscription.queue.SqlQueueFiller.Filled;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Dialect.Sql;
import dev.inorder.storage.Dialect.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Queues one page of a replay beside live workers. A flow's events are queued from its last to its
 * first, and none is ready until the first is there. So a flow that spans pages keeps its order,
 * also over a crash.
 */
record SqlReplayPage(Transaction tx, long id, Instant now) {
  private static final int PAGE = 1_000;

  private static final String FIRST_ROWS =
      """
      SELECT * FROM (
        SELECT flow.value, (SELECT seq FROM subscription_event WHERE subscription = ? AND flow_id = flow.value ORDER BY seq LIMIT 1) AS seq
        FROM json_each(?) AS flow
      ) AS queued WHERE seq IS NOT NULL\
      """;

  /** The rows are updated, because one that was only locked would look like a worker's rollback. */
  private static final String LOCK =
      """
      UPDATE subscription_event SET ready = ready WHERE ctid = ANY (ARRAY(
        SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
          SELECT (SELECT ctid FROM subscription_event WHERE subscription = ?1 AND flow_id = id AND seq = number)
          FROM unnest(?2::text[], ?3::bigint[]) AS first (id, number)
        )) FOR UPDATE SKIP LOCKED
      )) RETURNING flow_id\
      """;

  private static final String OF_FIRST_ROW =
      " WHERE subscription = ?1 AND flow_id = ?2 AND seq = (SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2 ORDER BY seq LIMIT 1)";

  /**
   * A worker whose snapshot still shows the row as first checks these columns again when it locks
   * it.
   */
  private static final String HOLD =
      "UPDATE subscription_event SET ready = 0, attempts = 0, error = NULL, failed_at = NULL, retry_at = NULL"
          + OF_FIRST_ROW;

  private static final String RELEASE =
      "UPDATE subscription_event SET ready = 1"
          + OF_FIRST_ROW
          + " AND ready = 0 AND retry_at IS NULL";

  /** An event is history unless the subscription has missed its first delivery. */
  private static final Sql ADD =
      Sql.on(
          """
          INSERT INTO subscription_event (subscription, flow_id, seq, position, ready, replayed_at, is_history)
          SELECT *, coalesce((
            SELECT is_history FROM subscription_miss WHERE subscription = own AND flow_id = flow AND last_seq = number
          ), 1) FROM %1$s WHERE true ON CONFLICT DO NOTHING\
          """,
          "(SELECT ? AS own, ? AS flow, ? AS number, ?, ?, ?)",
          "unnest(?1::bigint[], ?2::text[], ?3::bigint[], ?4::bigint[], ?5::bigint[], ?6::bigint[]) AS given (own, flow, number)");

  /** Workers ignore a predecessor at or below the cursor, so two of them could take one flow. */
  private static final String DROP_CURSORS =
      """
      DELETE FROM subscription_cursor AS own WHERE subscription = ?1 AND flow_id IN (?2)
        AND seq >= (SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = own.flow_id ORDER BY seq LIMIT 1)\
      """;

  /** Queues the next page, or its part before a flow that a worker holds. */
  Filled queue(ReplayTable.Job job, long read) {
    // A worker may hold the flow for long, so each retry has to be cheap.
    if (job.seq() < Long.MAX_VALUE && !lock(firstRows(Stream.of(job.flow()))).isEmpty()) {
      return new Filled(Feed.AWAITING_WORKER, false);
    }
    tx.lock("deletion");
    var found = new SqlReplayEvents(tx, id, read).next(job, PAGE + 1);
    Predicate<AppliedEvent> isWanted =
        event -> SqlReplayEvents.isWanted(job.replay(), event.kind());
    var firstRows = firstRows(found.stream().filter(isWanted).map(AppliedEvent::flow));
    var postponed = lock(firstRows);
    if (found.size() > PAGE && !found.getFirst().flow().equals(found.getLast().flow())) {
      postponed.add(found.getLast().flow());
    }
    var page =
        found.stream().limit(PAGE).takeWhile(event -> !postponed.contains(event.flow())).toList();
    var next = found.stream().skip(page.size()).findFirst();
    var events = page.stream().filter(isWanted).toList();

    var unfinished = next.map(AppliedEvent::flow).orElse("");
    var held =
        events.stream().map(AppliedEvent::flow).distinct().filter(firstRows::containsKey).toList();
    onFirstRows(HOLD, held.stream());
    add(events, flow -> !firstRows.containsKey(flow) && !flow.equals(unfinished));
    onFirstRows(
        RELEASE,
        Stream.concat(held.stream(), Stream.of(job.flow()))
            .filter(flow -> !flow.equals(unfinished)));
    if (tx.dialect() == Dialect.POSTGRES) {
      SubscriptionEventTable.lowerBound(tx, id);
    }

    next.ifPresentOrElse(
        event -> ReplayTable.move(tx, id, event.flow(), event.seq(), events.size()),
        () -> ReplayTable.delete(tx, id));
    return new Filled(Feed.BEHIND, true);
  }

  private Map<String, Long> firstRows(Stream<String> flows) {
    return tx.map(
        FIRST_ROWS, row -> row.text(1), row -> row.integer(2), id, flows.distinct().toList());
  }

  /**
   * Locks the first rows of flows, and returns the flows whose row a worker holds or has just
   * removed.
   */
  private Set<String> lock(Map<String, Long> firstRows) {
    Set<String> taken = new HashSet<>();
    if (tx.dialect() == Dialect.POSTGRES && !firstRows.isEmpty()) {
      var rows = List.copyOf(firstRows.entrySet());
      taken.addAll(firstRows.keySet());
      tx.list(
              LOCK,
              row -> row.text(1),
              id,
              TextArray.of(rows, Map.Entry::getKey),
              rows.stream().mapToLong(Map.Entry::getValue).toArray())
          .forEach(taken::remove);
    }
    return taken;
  }

  /**
   * Adds the events. The first of a flow is ready if they are all that the flow has in the queue.
   */
  private void add(List<AppliedEvent> events, Predicate<String> isWhole) {
    Set<String> flows = new HashSet<>();
    List<List<?>> rows = new ArrayList<>();
    for (var event : events.reversed()) {
      boolean isReady = flows.add(event.flow()) && isWhole.test(event.flow());
      rows.add(
          List.of(
              id,
              event.flow(),
              event.seq(),
              event.position(),
              isReady ? 1 : 0,
              now.toEpochMilli()));
    }
    tx.changeEach(ADD, rows);
    tx.defer(DROP_CURSORS, id, flows);
    MissTable.deleteQueued(tx, id, flows);
  }

  private void onFirstRows(String sql, Stream<String> flows) {
    tx.changeEach(sql, flows.map(flow -> List.of(id, flow)).toList());
  }
}
