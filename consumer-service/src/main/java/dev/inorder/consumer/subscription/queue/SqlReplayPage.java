package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.Replay.Withdrawn;
import dev.inorder.consumer.subscription.queue.SqlQueueFiller.Filled;
import dev.inorder.consumer.subscription.queue.SqlReplayEvents.Candidate;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Queues one page of a replay beside live workers, or takes one back. A flow's events are queued
 * from its last to its first, and none is ready until the first is there. So a flow that spans
 * pages keeps its order, also over a crash.
 */
final class SqlReplayPage {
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

  private static final String IS_WITHHELD =
      "SELECT 1 FROM subscription_event" + OF_FIRST_ROW + " AND ready = 0 AND retry_at IS NULL";

  /**
   * An event is history unless the subscription has missed its first delivery, or skipped it, or
   * the replay resends it.
   */
  private static final Sql ADD =
      Sql.on(
          """
          INSERT INTO subscription_event (earlier_state, subscription, earlier_cursor, flow_id, seq, position, ready, replayed_at, is_history)
          SELECT 'passed', own, handled, flow, number, place, is_ready, started, coalesce((
            SELECT is_history FROM subscription_miss WHERE subscription = own AND flow_id = flow AND last_seq = number
          ), repeats) FROM %1$s WHERE true ON CONFLICT DO NOTHING\
          """,
          "(SELECT ? AS own, ? AS handled, ? AS flow, ? AS number, ? AS place, ? AS is_ready, ? AS started, ? AS repeats)",
          "unnest(?1::bigint[], ?2::bigint[], ?3::text[], ?4::bigint[], ?5::bigint[], ?6::bigint[], ?7::bigint[], ?8::bigint[]) AS given (own, handled, flow, number, place, is_ready, started, repeats)");

  /**
   * A reader may have had a waiting event, and must process it again after the history before it.
   * So it becomes part of this replay, as does what an earlier replay has left in the queue.
   */
  private static final String INCLUDE_WAITING =
      """
      UPDATE subscription_event SET replayed_at = ?3, is_history = CASE WHEN replayed_at IS NULL THEN 0 ELSE is_history END
      WHERE subscription = ?1 AND flow_id = ?2 AND coalesce(replayed_at, 0) <> ?3 AND seq >= (
        SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2 AND is_history = 1 ORDER BY seq LIMIT 1
      )\
      """;

  private static final String RESEND =
      "UPDATE subscription_event SET is_history = 0 WHERE subscription = ? AND flow_id = ? AND seq = ? AND is_history = 1";

  private static final String NOTE_SKIP =
      """
      UPDATE subscription_event SET earlier_state = 'skipped', is_history = ?
      WHERE subscription = ? AND flow_id = ? AND seq = ? AND earlier_state IS NOT NULL\
      """;

  /** Workers ignore a predecessor at or below the cursor, so two of them could take one flow. */
  private static final String DROP_CURSORS =
      """
      DELETE FROM subscription_cursor AS own WHERE subscription = ?1 AND flow_id IN (?2)
        AND seq >= (SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = own.flow_id ORDER BY seq LIMIT 1)\
      """;

  /** A row without {@code earlier_state} was waiting anyway, or predates that column. */
  private static final String REPLAYED =
      " FROM subscription_event WHERE subscription = ?1 AND earlier_state IS NOT NULL AND flow_id ";

  private static final String LAST_FLOWS =
      "SELECT flow_id" + REPLAYED + "> ?2 ORDER BY flow_id DESC LIMIT (SELECT ?3)";
  private static final String EARLIER_FLOWS =
      "SELECT flow_id" + REPLAYED + "< ?2 ORDER BY flow_id DESC LIMIT (SELECT ?3)";
  private static final String UNHANDLED =
      "SELECT flow_id, seq, earlier_state, is_history"
          + REPLAYED
          + "IN (?2) AND earlier_state <> 'passed'";
  private static final String EARLIER_CURSORS =
      "SELECT flow_id, max(earlier_cursor)"
          + REPLAYED
          + "IN (?2) AND earlier_cursor > 0 GROUP BY flow_id";
  private static final String REMOVE = "DELETE" + REPLAYED + "IN (?2)";

  /** A flow that has a cursor has either kept it, or handled a replayed event since. */
  private static final String RESTORE_CURSOR =
      """
      INSERT INTO subscription_cursor (subscription, flow_id, seq) SELECT ?1, ?2, ?3
      WHERE (SELECT seq FROM subscription_cursor WHERE subscription = ?1 AND flow_id = ?2 ORDER BY seq DESC LIMIT 1) IS NULL
        AND (SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2 AND seq <= ?3 ORDER BY seq LIMIT 1) IS NULL\
      """;

  private static final String ANY_RESENT =
      "SELECT 1 FROM subscription_event WHERE subscription = ? AND earlier_state = 'passed' AND is_history = 0 LIMIT 1";

  private static final String COUNT_REPLAYED =
      """
      SELECT count(*), sum(CASE WHEN earlier_state IN ('passed', 'skipped') THEN 0 ELSE 1 END), sum(CASE earlier_state WHEN 'skipped' THEN 1 ELSE 0 END)
      FROM (SELECT earlier_state%s> '' LIMIT (SELECT ?2)) AS replayed\
      """
          .formatted(REPLAYED);

  private final Transaction tx;
  private final Subscription subscription;
  private final long id;
  private final Instant now;

  /** The transaction has locked the subscription's row in {@code subscription_feed}. */
  SqlReplayPage(Transaction tx, Subscription subscription, Instant now) {
    this.tx = tx;
    this.subscription = subscription;
    this.id = subscription.id();
    this.now = now;
  }

  /** Returns false if the subscription already has a replay. */
  boolean store(ReplayTable.Job job) {
    return ReplayTable.add(tx, id, job, now);
  }

  /** Queues the next page, or its part before a flow that a worker holds. */
  Filled queue(ReplayTable.Job job, long read) {
    // A worker may hold the flow for long, so each retry has to be cheap.
    if (job.seq() < Long.MAX_VALUE && !lock(firstRows(Stream.of(job.flow()))).isEmpty()) {
      return new Filled(QueueProgress.AWAITING_WORKER, false);
    }
    tx.lock("deletion");
    var found = new SqlReplayEvents(tx, subscription, read).next(job, PAGE + 1);
    Predicate<Candidate> isWanted = each -> each.isWantedBy(job.replay());
    var firstRows = firstRows(found.stream().filter(isWanted).map(Candidate::flow));
    var postponed = lock(firstRows);
    if (found.size() > PAGE && !found.getFirst().flow().equals(found.getLast().flow())) {
      postponed.add(found.getLast().flow());
    }
    var page =
        found.stream().limit(PAGE).takeWhile(event -> !postponed.contains(event.flow())).toList();
    var next = found.stream().skip(page.size()).findFirst().map(Candidate::event);
    var events = page.stream().filter(isWanted).toList();

    var unfinished = next.map(AppliedEvent::flow).orElse("");
    insert(job.replay(), events, firstRows.keySet(), unfinished);
    release(job.replay(), job.flow().equals(unfinished) ? List.of() : List.of(job.flow()));

    next.ifPresentOrElse(
        event -> ReplayTable.move(tx, id, event.flow(), event.seq(), events.size()),
        () -> ReplayTable.delete(tx, id));
    return new Filled(QueueProgress.BEHIND, true);
  }

  static boolean hasResent(Snapshot view, long id) {
    return view.exists(ANY_RESENT, id);
  }

  /** Counts what cancelling would take out of the queue. */
  static Withdrawn count(Snapshot view, long id) {
    boolean isQueueing = ReplayTable.find(view, id).isPresent();
    return view.one(
        COUNT_REPLAYED,
        row -> new Withdrawn(isQueueing, row.integer(1), row.integer(2), row.integer(3), true),
        id,
        Backlog.COUNTED_UP_TO);
  }

  /**
   * Ends the queueing. The flow that it had begun is taken back at once, or it would stay withheld.
   */
  Withdrawn stop() {
    var job = ReplayTable.find(tx, id);
    if (job.isEmpty()) {
      return Withdrawn.NOTHING;
    }
    var begun = withdraw(List.of(job.get().flow()));
    // A worker with an older snapshot can lock a withheld row without taking it.
    if (!begun.isComplete() && tx.exists(IS_WITHHELD, id, job.get().flow())) {
      return begun;
    }
    ReplayTable.delete(tx, id);
    return new Withdrawn(true, begun.events(), begun.missed(), begun.skipped(), true);
  }

  /**
   * The last flows with events from a replay, before one unless that is empty. A plan counts in the
   * same order, so even an incomplete count notices a cancellation.
   */
  List<String> replayedFlows(String before) {
    tx.followIndexes();
    var sql = before.isEmpty() ? LAST_FLOWS : EARLIER_FLOWS;
    return tx.list(sql, row -> row.text(1), id, before, PAGE).stream().distinct().toList();
  }

  /** Takes back what replays have queued in some flows, except in those that a worker holds. */
  Withdrawn withdraw(List<String> wanted) {
    tx.followIndexes();
    var taken = lock(firstRows(wanted.stream()));
    var flows = wanted.stream().filter(flow -> !taken.contains(flow)).toList();
    List<Miss> misses = new ArrayList<>();
    List<FlowSeq> skips = new ArrayList<>();
    record Unhandled(String flow, long seq, Optional<Miss.Cause> cause, boolean isHistory) {}
    for (var each :
        tx.list(
            UNHANDLED,
            row ->
                new Unhandled(
                    row.text("flow_id"),
                    row.integer("seq"),
                    Word.parse(Miss.Cause.class, row.text("earlier_state")),
                    row.flag("is_history")),
            id,
            flows)) {
      each.cause.ifPresentOrElse(
          cause -> misses.add(Miss.ofEvent(cause, each.flow, each.seq, each.isHistory)),
          () -> skips.add(new FlowSeq(new FlowId(each.flow), each.seq)));
    }
    MissTable.add(tx, subscription, misses, now);
    new SkipTable(subscription).restore(tx, skips);
    var cursors =
        tx.list(EARLIER_CURSORS, row -> List.of(id, row.text(1), row.integer(2)), id, flows);
    MissTable.restoreAcknowledged(tx, id, flows);
    int events = tx.change(REMOVE, id, flows);
    tx.changeEach(RESTORE_CURSOR, cursors);
    onFirstRows(RELEASE, flows.stream());
    lowerBound();
    return new Withdrawn(false, events, misses.size(), skips.size(), taken.isEmpty());
  }

  /**
   * Puts events before and between those that wait.
   *
   * @param queued the flows that have rows, the first of which is locked
   * @param unfinished the flow that stays withheld, because its earlier events follow
   */
  private void insert(
      Replay replay, List<Candidate> events, Set<String> queued, String unfinished) {
    var held = events.stream().map(Candidate::flow).distinct().filter(queued::contains).toList();
    onFirstRows(HOLD, held.stream());
    add(replay, events, flow -> !queued.contains(flow) && !flow.equals(unfinished));
    release(replay, held.stream().filter(flow -> !flow.equals(unfinished)).toList());
    lowerBound();
  }

  /** Gives flows their turn, once the replay has queued all of their events. */
  private void release(Replay replay, List<String> flows) {
    if (!replay.mayOmitLatest(subscription)) {
      tx.changeEach(
          INCLUDE_WAITING,
          flows.stream().map(flow -> List.of(id, flow, now.toEpochMilli())).toList());
    }
    onFirstRows(RELEASE, flows.stream());
  }

  private void lowerBound() {
    if (tx.dialect() == Dialect.POSTGRES) {
      SubscriptionEventTable.lowerBound(tx, id);
    }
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
  private void add(Replay replay, List<Candidate> events, Predicate<String> isWhole) {
    Set<String> flows = new HashSet<>();
    List<List<?>> rows = new ArrayList<>();
    for (var candidate : events.reversed()) {
      var event = candidate.event();
      boolean isReady = flows.add(event.flow()) && isWhole.test(event.flow());
      rows.add(
          List.of(
              id,
              candidate.handledSeq(),
              event.flow(),
              event.seq(),
              event.position(),
              isReady ? 1 : 0,
              now.toEpochMilli(),
              replay.isResend() ? 0 : 1));
    }
    tx.changeEach(ADD, rows);
    tx.defer(DROP_CURSORS, id, flows);
    for (var skipped : new SkipTable(subscription).undoQueued(tx, flows, now)) {
      tx.defer(NOTE_SKIP, skipped.isHistory(), id, skipped.flow().value(), skipped.seq());
    }
    MissTable.deleteQueued(tx, id, flows);
    if (replay.isResend()) {
      // An earlier replay may have queued them as history.
      tx.changeEach(
          RESEND,
          events.stream().map(each -> List.of(id, each.flow(), each.event().seq())).toList());
    }
  }

  private void onFirstRows(String sql, Stream<String> flows) {
    tx.changeEach(sql, flows.map(flow -> List.of(id, flow)).toList());
  }
}
