package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tables {@code subscription_miss} and {@code subscription_acknowledged}. Their writers hold
 * the subscription's row in {@code subscription_feed}.
 */
final class MissTable {
  private static final Logger LOG = LoggerFactory.getLogger("inorder");
  private static final int DELETED_AT_ONCE = 5_000;

  private static final String ADD =
      """
      INSERT INTO subscription_miss (subscription, flow_id, first_seq, last_seq, cause, at, is_history) VALUES (?, ?, ?, ?, ?, ?, ?)
      ON CONFLICT (subscription, flow_id, last_seq) DO UPDATE SET first_seq = excluded.first_seq, cause = excluded.cause, at = excluded.at
      WHERE subscription_miss.first_seq > excluded.first_seq\
      """;

  private static final String ANY =
      "SELECT 1 FROM subscription_miss WHERE subscription = ? ORDER BY flow_id LIMIT 1";
  private static final String EVENTS = "CAST(sum(last_seq - first_seq + 1) AS bigint) AS events";
  private static final String COUNTED =
      " FROM (SELECT * FROM subscription_miss WHERE subscription = ? ORDER BY flow_id, last_seq LIMIT (SELECT ?)) AS own";
  private static final String COUNT = "SELECT " + EVENTS + COUNTED;
  private static final String COUNT_OF_FLOW =
      "SELECT " + EVENTS + " FROM subscription_miss WHERE subscription = ? AND flow_id = ?";
  private static final String BY_CAUSE =
      "SELECT cause, min(at) AS first_at, max(at) AS last_at, "
          + EVENTS
          + COUNTED
          + " GROUP BY cause ORDER BY 2, 1";
  private static final String OF_CAUSE =
      "SELECT flow_id, first_seq, last_seq FROM subscription_miss WHERE subscription = ? AND cause = ? ORDER BY flow_id, last_seq LIMIT (SELECT ?)";

  private static final String NOTE_CAUSES =
      """
      UPDATE subscription_event AS own SET earlier_state = miss.cause FROM (
        SELECT flow_id, last_seq, cause FROM subscription_miss WHERE subscription = ?1 AND flow_id IN (?2) AND first_seq = last_seq
      ) AS miss WHERE subscription = ?1 AND own.flow_id IN (?2) AND own.flow_id = miss.flow_id AND seq = last_seq AND earlier_state IS NOT NULL\
      """;

  private static final String DELETE_QUEUED =
      """
      DELETE FROM subscription_miss AS own WHERE subscription = ?1 AND flow_id IN (?2) AND first_seq = last_seq
        AND (SELECT 1 FROM subscription_event WHERE subscription = ?1 AND flow_id = own.flow_id AND seq = own.last_seq) = 1\
      """;

  private static final String OLDER =
      " FROM subscription_miss WHERE subscription = ?1 AND at <= ?2 ORDER BY flow_id, last_seq LIMIT (SELECT ?3)";
  private static final Sql DELETE_OLDER = deleting("subscription_miss", OLDER);
  private static final Sql DELETE_ACKNOWLEDGED =
      deleting(
          "subscription_acknowledged",
          " FROM subscription_acknowledged WHERE subscription = ?1 LIMIT (SELECT ?2)");

  private static final String KEEP_OLDER =
      """
      INSERT INTO subscription_acknowledged (subscription, flow_id, first_seq, last_seq)
      SELECT * FROM (SELECT subscription, flow_id, first_seq, last_seq%s) AS older WHERE true
      ON CONFLICT (subscription, flow_id, last_seq) DO UPDATE SET is_replayed = 0,
        first_seq = CASE WHEN excluded.first_seq < subscription_acknowledged.first_seq THEN excluded.first_seq ELSE subscription_acknowledged.first_seq END\
      """
          .formatted(OLDER);

  private static final String SET_REPLAYED =
      """
      UPDATE subscription_acknowledged AS own SET is_replayed = ?3 WHERE subscription = ?1 AND flow_id IN (?2) AND first_seq = last_seq
        AND (SELECT 1 FROM subscription_event WHERE subscription = ?1 AND flow_id = own.flow_id AND seq = own.last_seq) = 1\
      """;

  private MissTable() {}

  /**
   * Logs only a source's first miss. Nobody answers for the misses of a temporary subscription, so
   * it has none, apart from those that a backfill is about to queue.
   */
  static void add(Transaction tx, Subscription subscription, List<Miss> misses, Instant now) {
    long id = subscription.id();
    boolean isBackfill = !misses.isEmpty() && ReplayTable.backfillStart(tx, id).isPresent();
    if (isBackfill || (!misses.isEmpty() && !subscription.isTemporary())) {
      if (!isBackfill && !tx.exists(ANY, id)) {
        LOG.warn(
            "subscription {} has missed events{} ({}); inorder subscriptions show lists them",
            subscription.name(),
            SourceTable.label(tx).map(" from "::concat).orElse(""),
            misses.getFirst().cause().word());
      }
      tx.changeEach(
          ADD,
          misses.stream()
              .map(miss ->
                  List.of(
                      id,
                      miss.flow(),
                      miss.firstSeq(),
                      miss.lastSeq(),
                      miss.cause().word(),
                      now.toEpochMilli(),
                      miss.isHistory() ? 1 : 0))
              .toList());
    }
  }

  /** The missed events of one flow, or of the first {@link Backlog#COUNTED_UP_TO} rows. */
  static long count(Snapshot view, long id, Optional<FlowId> flow) {
    return flow.isPresent()
        ? view.one(COUNT_OF_FLOW, row -> row.integer(1), id, flow.get().value())
        : view.one(COUNT, row -> row.integer(1), id, Backlog.COUNTED_UP_TO);
  }

  static List<Miss.Incident> incidents(Snapshot view, long id) {
    record Total(Miss.Cause cause, Instant firstAt, Instant lastAt, long events) {}
    return view
        .list(
            BY_CAUSE,
            row ->
                new Total(
                    Word.parse(Miss.Cause.class, row.text("cause")).orElseThrow(),
                    row.time("first_at").orElseThrow(),
                    row.time("last_at").orElseThrow(),
                    row.integer("events")),
            id,
            Backlog.COUNTED_UP_TO)
        .stream()
        .map(total ->
            new Miss.Incident(
                SourceTable.label(view),
                total.cause,
                total.firstAt,
                total.lastAt,
                total.events,
                list(view, id, total.cause)))
        .flatMap(Miss.Incident::bySource)
        .toList();
  }

  /**
   * Deletes the misses of some flows whose events are now in the queue. The rows that a replay has
   * added keep the cause, in case it is cancelled.
   */
  static void deleteQueued(Transaction tx, long id, Collection<String> flows) {
    tx.defer(NOTE_CAUSES, id, flows);
    tx.defer(DELETE_QUEUED, id, flows);
    tx.defer(SET_REPLAYED, id, flows, 1);
  }

  /** Makes the acknowledgements of events that are about to leave the queue count again. */
  static void restoreAcknowledged(Transaction tx, long id, Collection<String> flows) {
    tx.defer(SET_REPLAYED, id, flows, 0);
  }

  /**
   * Acknowledges some of the misses that were recorded by a time, and returns whether there were
   * any.
   */
  static boolean acknowledgeSome(Transaction tx, long id, long epochMillis) {
    tx.change(KEEP_OLDER, id, epochMillis, DELETED_AT_ONCE);
    return tx.change(DELETE_OLDER.in(tx), id, epochMillis, DELETED_AT_ONCE) > 0;
  }

  /** Deletes some rows of a deleted subscription, and returns whether there were any. */
  static boolean purgeSome(Transaction tx, long id) {
    return tx.change(DELETE_OLDER.in(tx), id, Long.MAX_VALUE, DELETED_AT_ONCE) > 0
        || tx.change(DELETE_ACKNOWLEDGED.in(tx), id, DELETED_AT_ONCE) > 0;
  }

  private static Sql deleting(String table, String from) {
    return new Sql(
        "DELETE FROM %s WHERE subscription = ?1 AND (flow_id, last_seq) IN (SELECT flow_id, last_seq%s)"
            .formatted(table, from),
        "DELETE FROM %s WHERE ctid = ANY (ARRAY(SELECT ctid%s))".formatted(table, from));
  }

  private static List<Miss> list(Snapshot view, long id, Miss.Cause cause) {
    return view.list(
        OF_CAUSE,
        row -> new Miss(cause, row.text(1), row.integer(2), row.integer(3)),
        id,
        cause.word(),
        Miss.Incident.LISTED);
  }
}
