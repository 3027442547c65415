package dev.inorder.producer.relay.postgres;

import dev.inorder.event.FlowId;
import dev.inorder.producer.continuity.LateCommit;
import dev.inorder.producer.continuity.LateMarkTable;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.DispatchPolicy;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.postgres.TurnTable.Turn;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The dispatch tables, locked for one READ COMMITTED transaction.
 *
 * <p>No flow is forgotten, because of each unsent event one of these holds: it is ahead of the
 * cursor, or still to be queued by {@link UnqueuedTable}; it is leased; its flow has a turn; or its
 * flow is quarantined, and the end of that is noticed here. Writers of events only insert, and
 * never take the lock.
 */
final class DispatchTables {
  /** How often it is written down that relays claim, if nothing else changes. */
  private static final Duration NOTE = Duration.ofSeconds(5);

  /** A transaction reads the clock before it waits for the lock, so its time may be this old. */
  private static final Duration CLOCK_SLACK = Duration.ofSeconds(10);

  private static final Duration WRITERS_POLL = Duration.ofMillis(500);

  private static final int WAKEUPS = 1_000;
  private static final int RENUMBERED = 10_000;

  private static final String OPEN =
      DispatchState.SELECT.formatted(
          """
          , (SELECT min(position) FROM dispatch_wakeup) IS NOT NULL AS has_wakeups,
          (SELECT sum(in_flight) FROM dispatch_turn WHERE in_flight > 0 AND ready_at + 0 > (SELECT ?)) AS in_flight,
          (SELECT min(ready_at) FROM dispatch_turn WHERE queue = 'ordinary' AND ready_at > (SELECT ?)) IS NOT NULL AS has_distant_turn,
          (SELECT true FROM outbox_unqueued WHERE one = 1) AS has_unqueued,
          """
              + LateMarkTable.LATEST);

  private static final String WAKE =
      """
      DELETE FROM dispatch_wakeup
      WHERE position = ANY (ARRAY(SELECT position FROM dispatch_wakeup ORDER BY position LIMIT ?))
      RETURNING flow_id\
      """;

  /** Rows that were restored from another server may have transaction IDs in this one's future. */
  private static final String RENUMBER =
      """
      UPDATE outbox_pending SET transaction = '0' WHERE position = ANY (ARRAY(
        SELECT position FROM outbox_pending
        WHERE transaction >= pg_snapshot_xmax(pg_current_snapshot()) ORDER BY transaction LIMIT ?
      ))\
      """;

  /** Whether a claim might find more than one that saw a version and a cursor. */
  private static final String HAS_NEWS =
      """
      SELECT (SELECT max(version) FROM dispatch_state) <> ?5
        OR ?6 = 1 AND ((SELECT min(position) FROM dispatch_wakeup) IS NOT NULL OR (SELECT true FROM outbox_unqueued WHERE one = 1)
          OR (SELECT 1 FROM %s LIMIT 1) IS NOT NULL)\
      """
          .formatted(CommitCursor.UNREAD.formatted(""));

  final Transaction tx;
  final Instant now;
  final LeaseTable leases;
  final TurnTable turns;
  private final Opened opened;
  private boolean isRestored;
  private CommitCursor cursor;
  private Instant askedAt;
  private Optional<String> failure;
  private boolean isChanged;
  private boolean isQueueing;

  private record Opened(
      DispatchState state,
      boolean hasWakeups,
      long inFlight,
      boolean hasDistantTurn,
      boolean hasUnqueued,
      Optional<LateCommit> late) {
    static Opened read(Row row) {
      return new Opened(
          DispatchState.read(row),
          row.flag("has_wakeups"),
          row.integer("in_flight"),
          row.flag("has_distant_turn"),
          row.flag("has_unqueued"),
          LateMarkTable.read(row));
    }
  }

  /**
   * What a claim saw, so that a relay can wait for something else.
   *
   * @param next when a lease or a backoff ends
   */
  record Seen(long version, CommitCursor cursor, boolean isFull, Optional<Instant> next) {
    boolean hasNews(Database database) {
      var arguments = cursor.arguments(1, version, !isFull);
      return database.peek(HAS_NEWS, row -> row.flag(1), arguments).orElseThrow();
    }
  }

  /** Takes the lock. */
  DispatchTables(Transaction tx, Instant now, Duration lease) {
    this.tx = tx;
    this.now = now;
    tx.reusePlans();
    tx.followIndexes();
    tx.lock("dispatch_state");
    var farthest = now.plus(lease).plus(DispatchPolicy.IN_FLIGHT_TIMEOUT).plus(CLOCK_SLACK);
    this.opened = tx.one(OPEN, Opened::read, now.toEpochMilli(), farthest.toEpochMilli());
    var state = opened.state;
    this.leases = new LeaseTable(tx, state.leases());
    this.turns = new TurnTable(tx, state);
    this.isRestored = state.isRestored();
    this.cursor = state.cursor();
    this.askedAt = state.askedAt();
    this.failure = state.failure();
  }

  /** Whether stored times are from before a backward step of the clock. Then every wait is over. */
  boolean isClockSetBack() {
    return opened.hasDistantTurn || opened.state.askedAt().isAfter(now.plus(CLOCK_SLACK));
  }

  /** Catches up with what happened outside the lock; false if a claim must not follow. */
  boolean prepareClaim() {
    if (!queueAll()) {
      return false;
    }
    if (isClockSetBack()) {
      if (turns.makeReady(now, RENUMBERED) == RENUMBERED) {
        return false;
      }
      askedAt = now;
    }
    if (isRestored) {
      cursor = CommitCursor.START;
      isChanged = true;
      if (tx.change(RENUMBER, RENUMBERED) == RENUMBERED) {
        return false;
      }
      isRestored = false;
    }
    if (opened.hasWakeups) {
      remember(Set.copyOf(tx.list(WAKE, row -> new FlowId(row.text(1)), WAKEUPS)));
    }
    return !isFull();
  }

  /**
   * Whether every unaccepted event has its pending row. If not, it takes a step towards that, and
   * nothing else may follow.
   */
  boolean queueAll() {
    if (opened.hasUnqueued) {
      isQueueing = UnqueuedTable.queueSome(tx);
      var cause =
          isQueueing ? Optional.<String>empty() : Optional.of(DeliveryStatus.AWAITS_WRITERS);
      isChanged |= !cause.equals(failure);
      failure = cause;
    }
    return !opened.hasUnqueued;
  }

  /** Whether {@link #queueAll} can go on at once. */
  boolean isQueueing() {
    return isQueueing;
  }

  private boolean isFull() {
    return opened.inFlight >= Dispatch.IN_FLIGHT_LIMIT;
  }

  /** Records the late event at a position, unless that is 0, and returns the latest such event. */
  Optional<LateCommit> lateCommit(long position) {
    return position == 0 ? opened.late : LateMarkTable.add(tx, position, now).or(() -> opened.late);
  }

  CommitCursor cursor() {
    return cursor;
  }

  /**
   * Moves the cursor. That alone is not worth a write unless rows were passed, since it moves with
   * every transaction on the server.
   */
  void advance(CommitCursor to, boolean hasPassedRows) {
    cursor = to;
    isChanged |= hasPassedRows;
  }

  /** Gives flows a turn, unless they have one. */
  void remember(Collection<FlowId> flows) {
    turns.add(flows.stream().map(flow -> next(flow, RetryCounts.NONE)).toList());
  }

  /** A turn that is ready now, or at the end of the flow's lease. */
  Turn next(FlowId flow, RetryCounts retries) {
    return new Turn(flow, leases.until(flow).orElse(now), retries);
  }

  void noteAsked() {
    boolean isDue =
        isChanged
            || !leases.claims().equals(opened.state.leases())
            || askedAt.plus(NOTE).isBefore(now);
    // A time in the future stays until prepareClaim has dealt with the clock's step.
    if (isDue && askedAt.isBefore(now)) {
      askedAt = now;
    }
  }

  /** Notes a report, which may have changed the backlog. */
  void noteReport(Report report) {
    isChanged = true;
    failure = report.failureAfter(failure);
  }

  /** Writes the state. Its version rises only for changes that may matter to a waiting relay. */
  Seen close() {
    var before = opened.state;
    boolean isNews = isChanged || turns.isChanged() || !leases.claims().equals(before.leases());
    long version = before.version() + (isNews ? 1 : 0);
    if (isNews || !askedAt.equals(before.askedAt())) {
      new DispatchState(version, isRestored, cursor, leases.claims(), turns.due(), askedAt, failure)
          .replace(tx, before);
    }
    if (opened.hasUnqueued && !isQueueing) {
      return new Seen(version, cursor, true, Optional.of(now.plus(WRITERS_POLL)));
    }
    // The bounds in memory may be too early once turns are taken, which costs an empty claim.
    var times = Stream.concat(turns.due().values().stream(), leases.deadlines());
    var next = isFull() ? Optional.of(now.plus(NOTE)) : times.min(Comparator.naturalOrder());
    return new Seen(version, cursor, isFull(), next);
  }
}
