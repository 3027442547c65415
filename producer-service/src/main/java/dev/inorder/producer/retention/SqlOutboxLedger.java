package dev.inorder.producer.retention;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.Cut;
import dev.inorder.flowtypes.retention.DeletionStore.ScanPosition;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.flowtypes.retention.Prefix;
import dev.inorder.flowtypes.retention.SqlCuts;
import dev.inorder.flowtypes.retention.SqlLedger;
import dev.inorder.flowtypes.retention.StoredStep;
import dev.inorder.producer.feed.postgres.SharedNumbering;
import dev.inorder.producer.store.AheadTable;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The outbox and its archives, for deletion. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public record SqlOutboxLedger(Database database, InstantSource clock, SqlOutboxHolds holds)
    implements SqlLedger {
  private static final String NUMBER =
      """
      (SELECT CASE WHEN position < first_position + length THEN first_number + position - first_position END
       FROM feed_run WHERE first_position <= position ORDER BY first_position DESC LIMIT 1)\
      """;

  /** The first rows by some order among those that meet a condition. */
  private static final String STEPS =
      """
      SELECT position AS key, position, %%1$s AS number, flow_id, seq, committed_at AS at, bytes FROM (
        SELECT * FROM (
          SELECT position, flow_id, seq, committed_at, octet_length(body) AS bytes FROM outbox
          WHERE %1$s ORDER BY %2$s LIMIT (SELECT ?2)
        ) AS live
        UNION ALL SELECT * FROM (
          SELECT position, flow_id, seq, committed_at, octet_length(body) FROM typed_archive
          WHERE %1$s ORDER BY %2$s LIMIT (SELECT ?2)
        ) AS old
        ORDER BY %2$s LIMIT (SELECT ?2)
      ) AS step ORDER BY %2$s\
      """;

  private static final Sql AFTER =
      Sql.on(STEPS.formatted("position > ?1", "position"), "position", NUMBER);

  private static final Sql FIRST =
      Sql.on(
          STEPS.formatted(
              "flow_id = ?1 AND seq >= (SELECT coalesce(max(seq), 0) FROM flow_base WHERE flow_id = ?1)",
              "seq"),
          "position",
          NUMBER);

  private static final String FIRST_BUILT_IN =
      "SELECT 0 AS key, position, 0 AS number, flow_id, seq, committed_at AS at, 0 AS bytes FROM builtin_archived WHERE flow_id = ? ORDER BY seq";

  /** SQLite's packed flows have no index by position, but are archived roughly in that order. */
  private static final Sql BUILT_IN_AFTER =
      new Sql(
          """
          SELECT packed.id AS key, value ->> 0 AS position, 0 AS number, flow_id, value ->> 4 AS seq, value ->> 1 AS at, octet_length(value) AS bytes
          FROM (SELECT rowid AS id, * FROM archive WHERE rowid > ?1 ORDER BY rowid LIMIT ?2 / 3) AS packed, json_each(steps)
          ORDER BY packed.id, value ->> 4\
          """,
          """
          SELECT position AS key, position, 0 AS number, flow_id, seq, committed_at AS at, octet_length(body) AS bytes FROM archive
          WHERE position > ?1 ORDER BY position LIMIT (SELECT ?2)\
          """);

  private static final int SEQ_IN_PACKED_STEP = 4;

  private static final String NEWEST =
      "SELECT position AS key, position, 0 AS number, flow_id, seq, 0 AS at, 0 AS bytes FROM outbox ORDER BY position DESC LIMIT 1";

  /** What refers to an event comes first. */
  private static final List<Sql> DELETE =
      List.of(
          new Sql(
              "DELETE FROM redelivery WHERE event_id IN (SELECT event_id FROM outbox WHERE flow_id = ? AND seq BETWEEN ? AND ?)",
              "DELETE FROM redelivery WHERE event_id = ANY (%s)"
                  .formatted(SqlCuts.found("outbox_log", "event_id"))),
          SqlCuts.delete("quarantine", "quarantine"),
          SqlCuts.delete("outbox", "outbox_log"));

  private static final String DELETE_ACCEPTANCES =
      """
      DELETE FROM outbox_acceptance AS run WHERE last_position = ANY (ARRAY(
        SELECT DISTINCT (SELECT min(last_position) FROM outbox_acceptance WHERE last_position >= gone) FROM unnest(?1::bigint[]) AS gone
      )) AND (SELECT max(position) FROM outbox_log WHERE position BETWEEN run.first_position AND run.last_position) IS NULL\
      """;

  private static final String DELETE_LATE_MARKS =
      "DELETE FROM late_mark WHERE position <= ? AND position < (SELECT max(position) FROM late_mark)";

  /** A relay that is added later then sends the bases of the flows that have nothing else. */
  private static final String REFILL_LATER =
      "UPDATE consumer_position SET refill_after = '', refill_seq = NULL WHERE coalesce(refill_after, '-') <> ''";

  /** A hash would confirm a guessed payload, and a handler's error may quote one. */
  private static final List<String> CLEAR =
      List.of(
          "UPDATE flow_base SET history = NULL WHERE flow_id = ?",
          "DELETE FROM voided WHERE flow_id = ?",
          "UPDATE unhandled SET reason = NULL WHERE flow_id = ?",
          "UPDATE reader_flow SET detail = NULL WHERE flow_id = ? AND cause = 'unhandled'",
          "DELETE FROM reader_decision WHERE flow_id = ? AND act = 'void'",
          "UPDATE reader_decision SET digest = '' WHERE flow_id = ?");

  @Override
  public String table() {
    return "outbox";
  }

  @Override
  public int scans() {
    return 2;
  }

  /**
   * Whoever needs deleted events again writes their rows or {@link DeletionTable#exclude}s this.
   */
  @Override
  public <T> T write(Function<Transaction, T> work) {
    return database.write(work);
  }

  @Override
  public List<StoredStep> after(Snapshot view, ScanPosition place, int limit) {
    return view.list(
        (place.scan() == 0 ? BUILT_IN_AFTER : AFTER).in(view), SqlCuts::step, place.after(), limit);
  }

  @Override
  public List<StoredStep> first(Snapshot view, FlowId flow, int limit) {
    return Stream.concat(
            view.list(FIRST_BUILT_IN, SqlCuts::step, flow.value()).stream(),
            view.list(FIRST.in(view), SqlCuts::step, flow.value(), limit).stream())
        .limit(limit)
        .toList();
  }

  @Override
  public List<StoredStep> newest(Snapshot view) {
    return view.list(NEWEST, SqlCuts::step);
  }

  @Override
  public Map<FlowId, Prefix> prefixes(Snapshot view, List<FlowId> flows) {
    return holds.prefixes(view, flows);
  }

  @Override
  public void delete(Transaction tx, List<Cut> cuts) {
    var ranges = SqlCuts.ranges(cuts);
    DELETE.forEach(sql -> tx.changeEach(sql, ranges));
    SqlCuts.deleteArchived(tx, cuts, SEQ_IN_PACKED_STEP);
    FlowBaseTable.put(tx, cuts);
    if (holds.relay() == SqlOutboxHolds.Relay.OFF) {
      tx.defer(REFILL_LATER);
    }
    if (tx.dialect() == Dialect.POSTGRES) {
      var positions =
          cuts.stream()
              .flatMap(cut -> cut.steps().stream())
              .mapToLong(StoredStep::position)
              .toArray();
      tx.defer(DELETE_ACCEPTANCES, positions);
      tx.defer(DELETE_LATE_MARKS, LongStream.of(positions).max().orElseThrow());
      SharedNumbering.forget(tx, positions);
    }
  }

  @Override
  public void beginErasure(FlowId flow) {
    ErasureStore.audit(database);
  }

  @Override
  public void clear(Transaction tx, FlowId flow) {
    CLEAR.forEach(sql -> tx.defer(sql, flow.value()));
    AheadTable.forgetHistory(tx, flow);
  }

  @Override
  public boolean finish(FlowId flow) {
    return database.write(tx -> {
      ErasureTable.finish(tx, flow, clock.instant());
      return true;
    });
  }
}
