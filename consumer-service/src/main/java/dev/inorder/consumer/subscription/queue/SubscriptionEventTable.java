package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/**
 * Changes to the tables {@code subscription_event} and {@code subscription_cursor}. SQL workers
 * make the same changes through the functions in {@code postgres/functions}.
 */
final class SubscriptionEventTable {
  private static final int PURGED_AT_ONCE = 2_000;

  /**
   * The WITH clauses that queue the rows of a query on PostgreSQL. The query has the columns own,
   * id, seq and position.
   *
   * <p>A row is not ready if whoever removes its predecessor is sure to see it. That holds if this
   * transaction could update the predecessor; it never waits for a worker.
   */
  static final String ADDING =
      """
      given AS (
        SELECT *, seq = min(seq) OVER (PARTITION BY id) AS is_first FROM (%s) AS given
      ), held AS (
        UPDATE subscription_event SET ready = ready WHERE ctid = ANY (ARRAY(
          SELECT ctid FROM subscription_event WHERE ctid = ANY (ARRAY(
            SELECT (
              SELECT ctid FROM subscription_event WHERE subscription = own AND flow_id = id
              AND seq > coalesce((
                SELECT seq FROM subscription_cursor WHERE subscription = own AND flow_id = id
                ORDER BY seq DESC LIMIT 1), 0)
              ORDER BY seq DESC LIMIT 1
            ) FROM given WHERE is_first AND seq > 1
          )) FOR UPDATE SKIP LOCKED
        )) RETURNING flow_id
      ), added AS (
        INSERT INTO subscription_event (subscription, flow_id, seq, position, ready)
        SELECT own, id, seq, position, CAST(is_first AND id NOT IN (SELECT flow_id FROM held) AS integer)
        FROM given
      )\
      """;

  private static final Sql ADD =
      new Sql(
          """
          INSERT INTO subscription_event (subscription, flow_id, seq, position, ready)
          VALUES (?1, ?2, ?3, ?4,
            NOT EXISTS (SELECT 1 FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2))\
          """,
          "WITH %s SELECT"
              .formatted(
                  ADDING.formatted(
                      "SELECT * FROM unnest(?1::bigint[], ?2::text[], ?3::bigint[], ?4::bigint[]) AS event (own, id, seq, position)")));

  /** A restore can put earlier rows back while a request is in flight. It is then sent again. */
  static final String REMOVE =
      """
      DELETE FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2 AND seq = ?3 AND seq = (
        SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2 ORDER BY seq LIMIT 1
      )\
      """;

  static final String PROMOTE =
      """
      UPDATE OR FAIL subscription_event SET ready = 1
      WHERE subscription = ?1 AND flow_id = ?2 AND retry_at IS NULL AND seq = (
        SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = ?2 AND seq > ?3
        ORDER BY seq LIMIT 1
      )\
      """;

  private static final String FORGET_FAILURES =
      """
      UPDATE subscription_event
      SET ready = 1, attempts = 0, error = NULL, failed_at = NULL, retry_at = NULL
      WHERE subscription = ? AND retry_at >= 0\
      """;
  private static final String ANY =
      "SELECT 1 FROM subscription_event WHERE subscription = ? ORDER BY flow_id LIMIT 1";

  private static final String COUNT_ROLLBACKS = "SELECT subscription_count_rollbacks(?)";

  /**
   * A row that is already there must not be merged into the bound before this transaction has
   * committed.
   */
  private static final String HOLD_BOUND =
      "SELECT pg_advisory_xact_lock_shared('subscription_bound'::regclass::integer, hashint8(?))";

  private static final String LOWER_BOUND =
      "INSERT INTO subscription_bound (subscription, version, position) VALUES (?, 0, 0) ON CONFLICT DO NOTHING";

  private static final Sql PURGE_EVENTS = purging("subscription_event");
  private static final Sql PURGE_CURSORS = purging("subscription_cursor");

  private SubscriptionEventTable() {}

  static void add(Transaction tx, long id, List<AppliedEvent> events) {
    tx.changeEach(
        ADD,
        events.stream()
            .map(each -> List.of(id, each.flow(), each.seq(), each.position()))
            .toList());
  }

  static void forgetFailures(Transaction tx, long id) {
    tx.change(FORGET_FAILURES, id);
  }

  static void countRollbacks(Transaction tx, long id) {
    tx.defer(COUNT_ROLLBACKS, id);
  }

  /** Has SQL workers look for ready events from the start, until the bound is next moved. */
  static void lowerBound(Transaction tx, long id) {
    tx.defer(HOLD_BOUND, id);
    tx.defer(LOWER_BOUND, id);
  }

  static boolean isEmpty(Snapshot view, long id) {
    return !view.exists(ANY, id);
  }

  /** Returns whether it deleted any. It does not wait for workers. */
  static boolean purgeEvents(Transaction tx, long id) {
    return tx.change(PURGE_EVENTS.in(tx), id, PURGED_AT_ONCE) > 0;
  }

  /** Returns whether it deleted any. */
  static boolean purgeCursors(Transaction tx, long id) {
    return tx.change(PURGE_CURSORS.in(tx), id, PURGED_AT_ONCE) > 0;
  }

  private static Sql purging(String table) {
    var first = " FROM " + table + " WHERE subscription = ?1 LIMIT ?2";
    return new Sql(
        "DELETE FROM %s WHERE subscription = ?1 AND (flow_id, seq) IN (SELECT flow_id, seq%s)"
            .formatted(table, first),
        "DELETE FROM %s WHERE ctid = ANY (ARRAY(SELECT ctid%s FOR UPDATE SKIP LOCKED))"
            .formatted(table, first));
  }

  /**
   * Events whose last failure is in the future, because the clock was set back since. Their
   * backoffs would last as much longer, so they are made due.
   */
  @SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
  record SqlFutureFailures(Database database, InstantSource clock) {
    private static final Duration SLACK = Duration.ofSeconds(5);

    /** SQL workers go by the server's clock, and senders by their own. */
    private static final Sql NOW =
        Sql.on("coalesce(CAST(?2 AS bigint), %1$s)", "0", "(SELECT subscription_now())");

    /** They are among the latest retries, so the cost does not grow with the failing flows. */
    private static final String ANY =
        """
        SELECT 1 FROM (
          SELECT failed_at FROM subscription_event WHERE subscription = ?1 AND retry_at > %1$s ORDER BY retry_at DESC LIMIT 100
        ) AS latest WHERE failed_at > %1$s + ?3 LIMIT 1\
        """;

    private static final String MAKE_DUE =
        """
        UPDATE subscription_event SET failed_at = %1$s, retry_at = %1$s WHERE subscription = ?1 AND (flow_id, seq) IN (
          SELECT flow_id, seq FROM subscription_event WHERE subscription = ?1 AND retry_at > %1$s AND failed_at > %1$s + ?3
          ORDER BY retry_at LIMIT 5000
        )\
        """;

    void makeDue(Subscription subscription) {
      Optional<Long> now = subscription.definition().destination().map(ignored -> clock.millis());
      Object[] arguments = {subscription.id(), now, SLACK.toMillis()};
      if (database.poll(
          view -> view.exists(ANY.formatted(NOW.in(view)), arguments), ignored -> false)) {
        database.writeReadCommitted(tx -> tx.change(MAKE_DUE.formatted(NOW.in(tx)), arguments));
      }
    }
  }

  /** On PostgreSQL, the queued events of removed kinds in the flows that have failed at one. */
  static final class SqlOrphans {
    private static final String IS_REMOVED =
        "NOT subscription_covers(?2::text[], (SELECT kind FROM effect WHERE position = own.position))";

    /** Only an event from before the last removal of a kind has its kind looked up. */
    private static final String HEADS =
        """
        SELECT flow_id, seq FROM subscription_event AS own WHERE subscription = ?1 AND retry_at >= 0
        AND EXISTS (SELECT %1$s) AND CASE WHEN position <= (SELECT max(last_position) %1$s) THEN %2$s AND %3$s END
        ORDER BY retry_at LIMIT 500\
        """
            .formatted(
                "FROM subscription_kind WHERE subscription = ?1 AND last_position < "
                    + Long.MAX_VALUE,
                IS_REMOVED,
                SqlQueuedEvents.IS_FIRST);

    /** The lock on a flow's first row keeps workers from the rest. */
    private static final String DELETE =
        """
        WITH head AS (%s FOR UPDATE SKIP LOCKED)
        DELETE FROM subscription_event AS own WHERE ctid = ANY (ARRAY(
          SELECT queued.ctid FROM head, LATERAL (
            SELECT ctid FROM subscription_event WHERE subscription = ?1 AND flow_id = head.flow_id AND seq >= head.seq ORDER BY seq LIMIT 100
          ) AS queued
        )) AND %s RETURNING flow_id, seq, is_history\
        """
            .formatted(HEADS, IS_REMOVED);

    private SqlOrphans() {}

    static boolean exist(Database database, Subscription subscription) {
      return database
          .peek(HEADS, ignored -> true, subscription.id(), kinds(subscription))
          .isPresent();
    }

    /** Removes some, and gives each flow's next event its turn. */
    static List<Miss> remove(Transaction tx, Subscription subscription) {
      long id = subscription.id();
      var removed =
          tx.list(
              DELETE,
              row -> Miss.ofEvent(Miss.Cause.KIND_ABSENT, row.text(1), row.integer(2), row.flag(3)),
              id,
              kinds(subscription));
      tx.changeEach(
          PROMOTE, removed.stream().map(miss -> List.of(id, miss.flow(), 0L)).distinct().toList());
      lowerBound(tx, id);
      return removed;
    }

    private static TextArray kinds(Subscription subscription) {
      return TextArray.of(subscription.definition().kinds(), kind -> kind);
    }
  }
}
