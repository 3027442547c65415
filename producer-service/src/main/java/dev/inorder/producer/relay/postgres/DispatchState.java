package dev.inorder.producer.relay.postgres;

import dev.inorder.producer.relay.DispatchPolicy.RetryCounts.Queue;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The row of {@code dispatch_state}.
 *
 * @param isRestored whether the transaction IDs in the cursor and the outbox may be another
 *     server's, or the cursor may have passed over flows that were held back
 * @param leases the IDs of the claims that have not been reported
 * @param due by queue, a time before which none of its turns is ready; absent if it has none
 * @param askedAt when a relay last claimed, to within a few seconds
 * @param failure why the consumer failed, according to the last report
 */
record DispatchState(
    long version,
    boolean isRestored,
    CommitCursor cursor,
    List<String> leases,
    Map<Queue, Instant> due,
    Instant askedAt,
    Optional<String> failure) {
  /** More columns may be put in front of {@code FROM}. */
  static final String SELECT =
      """
      SELECT version, written_by IS DISTINCT FROM xmin OR holds_typed AS is_restored, cursor, array_to_string(leases, ' ') AS leases,
        ordinary_due, failing_due, alone_due, asked_at, failure %s
      FROM dispatch_state ORDER BY version DESC LIMIT 1\
      """;

  private static final String FIND = SELECT.formatted("");

  /** Starting from the known bounds skips the index entries of deleted turns. */
  private static final String UPDATE =
      """
      UPDATE dispatch_state SET version = ?2, written_by = CASE ?3 WHEN 0 THEN pg_current_xact_id()::xid END,
        holds_typed = false, cursor = ?4,
        leases = ?5::text[], asked_at = ?6, failure = (?7::text[])[1],
        ordinary_due = (SELECT min(ready_at) FROM dispatch_turn
          WHERE queue = 'ordinary' AND ready_at >= (?8::bigint[])[1]),
        failing_due = (SELECT min(ready_at) FROM dispatch_turn
          WHERE queue = 'failing' AND ready_at >= (?8::bigint[])[2]),
        alone_due = (SELECT min(ready_at) FROM dispatch_turn
          WHERE queue = 'alone' AND ready_at >= (?8::bigint[])[3])
      WHERE version = ?1\
      """;

  static DispatchState find(Snapshot view) {
    return view.one(FIND, DispatchState::read);
  }

  static DispatchState read(Row row) {
    Map<Queue, Instant> due = new EnumMap<>(Queue.class);
    row.time("ordinary_due").ifPresent(at -> due.put(Queue.ORDINARY, at));
    row.time("failing_due").ifPresent(at -> due.put(Queue.FAILING, at));
    row.time("alone_due").ifPresent(at -> due.put(Queue.ALONE, at));
    return new DispatchState(
        row.integer("version"),
        row.flag("is_restored"),
        CommitCursor.parse(row.text("cursor")),
        Stream.of(row.text("leases").split(" ", -1)).filter(id -> !id.isEmpty()).toList(),
        due,
        row.time("asked_at").orElseThrow(),
        row.optionalText("failure"));
  }

  /** Writes this over an earlier state. Call after the last change to the turns. */
  void replace(Transaction tx, DispatchState earlier) {
    var bounds =
        Stream.of(Queue.ORDINARY, Queue.FAILING, Queue.ALONE)
            .map(queue -> Optional.ofNullable(due.get(queue)))
            .mapToLong(at -> at.map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
    tx.defer(
        UPDATE,
        earlier.version,
        version,
        isRestored,
        cursor.toString(),
        new TextArray(leases),
        askedAt.toEpochMilli(),
        new TextArray(failure.stream().toList()),
        bounds.toArray());
  }
}
