package dev.inorder.producer.store;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toMap;

import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.Flow;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The table {@code flow} holds each flow's current state and seq. */
public final class FlowTable {
  private static final String SELECT =
      "SELECT flow_id, seq, state, amount, history, type, due_at FROM flow";
  private static final String FIND = SELECT + " WHERE flow_id = ?";
  private static final String LIST = SELECT + " WHERE flow_id > ? ORDER BY flow_id LIMIT ?";
  private static final String LIST_IN_STATE =
      SELECT + " WHERE state = ? AND flow_id > ? ORDER BY flow_id LIMIT ?";
  private static final String LIST_OF_TYPE =
      SELECT
          + " WHERE type = ? AND state = coalesce(?, state) AND flow_id > ? ORDER BY flow_id LIMIT ?";

  /**
   * The last argument is the seq that the flow must not be beyond. PostgreSQL needs no check for
   * that: if the flow has moved since it was read, the outbox's unique key rejects the transaction.
   */
  private static final Sql MOVE =
      new Sql(
          """
          INSERT INTO flow (flow_id, seq, state, amount, history, type, due_at) VALUES (?, ?, ?, ?, ?, ?, ?)
          ON CONFLICT (flow_id) DO UPDATE
          SET seq = excluded.seq, state = excluded.state, history = excluded.history, due_at = excluded.due_at
          WHERE flow.seq <= ?\
          """,
          """
          WITH changed AS (
            INSERT INTO flow_state (flow_id, seq, state, amount, history, type, due_at)
            SELECT * FROM unnest(
              ?1::text[], ?2::bigint[], ?3::text[], ?4::bigint[], ?5::text[], ?6::text[], ?7::text[]::bigint[])
            ON CONFLICT (flow_id) DO UPDATE
            SET seq = excluded.seq, state = excluded.state, history = excluded.history, due_at = excluded.due_at
            RETURNING 1
          )\
          """);

  private static final String LOCK =
      "SELECT 1 FROM flow_state WHERE flow_id = ANY (?1::text[]) ORDER BY flow_id FOR NO KEY UPDATE";

  private static final String FIND_APPLIED =
      "SELECT applied, applied_at FROM flow WHERE flow_id = ?";
  private static final String APPLY =
      """
      UPDATE flow SET applied = ?1, applied_at = ?2
      WHERE flow_id = ?3 AND applied < ?1 AND seq >= ?1\
      """;

  /** Returns the flows that are reported beyond what is committed. */
  private static final String APPLY_ALL =
      """
      WITH told AS MATERIALIZED (
        SELECT id, applied,
          applied <= coalesce((SELECT seq FROM flow_state WHERE flow_id = id), 0) AS is_committed
        FROM unnest(?1::text[], ?2::bigint[]) AS told (id, applied)
      ), kept AS (
        INSERT INTO flow_applied SELECT id, applied, ?3 FROM told WHERE is_committed AND applied > 0
        ON CONFLICT (flow_id) DO UPDATE SET applied = excluded.applied, applied_at = excluded.applied_at
        WHERE flow_applied.applied < excluded.applied
      )
      SELECT id, applied FROM told WHERE NOT is_committed\
      """;

  /** Of the next flows those that are not applied to their end. */
  private static final String LIST_UNFINISHED =
      """
      SELECT flow_id, applied, seq FROM (
        SELECT flow_id, applied, seq FROM flow WHERE flow_id > ? ORDER BY flow_id LIMIT ?
      ) AS next WHERE applied < seq\
      """;

  /** The last of the next so many flows. */
  private static final String LAST_OF =
      "SELECT flow_id FROM flow WHERE flow_id > ? ORDER BY flow_id LIMIT 1 OFFSET ?";

  private FlowTable() {}

  /** A flow of which not every step is applied. */
  public record Unfinished(FlowId id, long applied, long committed) {}

  /** The seq up to which a flow is applied, and when that was reported. */
  public record AppliedSeq(long seq, Optional<Instant> at) {}

  public static Optional<Flow> find(Snapshot view, FlowId flow) {
    return view.find(FIND, FlowTable::flow, flow.value());
  }

  public static List<Flow> list(Snapshot view, Flow.Filter filter, String after, int limit) {
    var state = filter.state();
    if (filter.type().isPresent()) {
      return view.list(LIST_OF_TYPE, FlowTable::flow, filter.type(), state, after, limit);
    }
    return state.isPresent()
        ? view.list(LIST_IN_STATE, FlowTable::flow, state.get(), after, limit)
        : view.list(LIST, FlowTable::flow, after, limit);
  }

  /**
   * Writes each flow once, as its last event leaves it. They go in the order of their ids, so that
   * two who move the same ones do not each wait for the other.
   */
  public static void move(Transaction tx, List<Committed> steps) {
    Map<String, List<?>> rows = new TreeMap<>();
    for (var step : steps) {
      var flow = step.flow();
      rows.compute(
          flow.id().value(),
          (ignored, earlier) ->
              row(flow, earlier == null ? flow.seq() - 1 : (Long) earlier.getLast()));
    }
    tx.changeOneEach(MOVE, List.copyOf(rows.values()));
  }

  /** Waits for the transactions that have moved the flows. PostgreSQL only. */
  public static void lock(Transaction tx, List<FlowId> flows) {
    tx.defer(LOCK, TextArray.of(flows, FlowId::value));
  }

  public static AppliedSeq applied(Snapshot view, FlowId flow) {
    return view.find(FIND_APPLIED, row -> new AppliedSeq(row.integer(1), row.time(2)), flow.value())
        .orElse(new AppliedSeq(0, Optional.empty()));
  }

  /**
   * Notes up to which steps the consumer has applied flows; returns at least those of which that is
   * not committed here.
   */
  public static Map<FlowId, Long> apply(Transaction tx, Map<FlowId, Long> last, Instant now) {
    var flows = last.entrySet().stream().sorted(comparing(flow -> flow.getKey().value())).toList();
    if (tx.dialect() == Dialect.POSTGRES) {
      return tx.map(
          APPLY_ALL,
          row -> new FlowId(row.text(1)),
          row -> row.integer(2),
          TextArray.of(flows, flow -> flow.getKey().value()),
          flows.stream().mapToLong(Map.Entry::getValue).toArray(),
          now.toEpochMilli());
    }
    var rows =
        flows.stream()
            .map(flow -> List.of(flow.getValue(), now.toEpochMilli(), flow.getKey().value()));
    var changed = tx.changeEach(APPLY, rows.toList());
    return IntStream.range(0, changed.length)
        .filter(i -> changed[i] == 0)
        .mapToObj(flows::get)
        .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Those of the next so many flows of which not every step is applied. */
  public static List<Unfinished> listUnfinished(Snapshot view, String after, int most) {
    return view.list(
        LIST_UNFINISHED,
        row -> new Unfinished(new FlowId(row.text(1)), row.integer(2), row.integer(3)),
        after,
        most);
  }

  /** The last of the next so many flows; nothing where there are not so many. */
  public static Optional<String> lastOf(Snapshot view, String after, int most) {
    return view.find(LAST_OF, row -> row.text(1), after, most - 1);
  }

  private static List<?> row(Flow flow, long fromSeq) {
    var standing = flow.standing();
    return List.of(
        flow.id().value(),
        flow.seq(),
        standing.state(),
        standing.amount(),
        flow.history().digest(),
        flow.type(),
        flow.dueAt().map(Instant::toEpochMilli),
        fromSeq);
  }

  public static Flow flow(Row row) {
    return new Flow(
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        new Standing(row.text("state"), row.integer("amount")),
        History.of(row.optionalText("history")),
        row.optionalText("type"),
        row.time("due_at"));
  }
}
