package dev.inorder.consumer.apply;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome.Applied;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.event.TraceParent;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.Transaction.Columns;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Writes the inbox rows, projections and effects of a page in one PostgreSQL statement. The
 * transaction must have evaluated {@link #PREPARATION} in an earlier statement.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class SqlArrivalRows {
  /**
   * These expressions take the lock that keeps the inbox's positions in commit order, and turn off
   * the triggers that repair a sequence before each insert. A cached sequence always needs them.
   */
  public static final String PREPARATION =
      """
      %s, set_config('inorder.has_position', CASE WHEN EXISTS (
        SELECT FROM pg_sequence WHERE seqcache > 1 AND seqrelid IN (
          pg_get_serial_sequence('inbox_log', 'position')::regclass, pg_get_serial_sequence('effect', 'position')::regclass)
      ) THEN 'off' ELSE 'on' END, true)\
      """
          .formatted(Dialect.lock("'inbox_log'::regclass"));

  /**
   * It fails unless every flow moves and the new positions follow all earlier ones, and leaves the
   * repair to the general path. Like {@link SqlApplier}, it locks the effects only once it has the
   * flows. Its snapshot is older than that lock, but the trigger {@code effect_order} also knows
   * the effects that were added in between. The inbox's rows are written first, because their
   * trigger may discard the sequence's state that {@code effect_order} reads.
   */
  private static final String WRITE =
      """
      WITH stored AS (
        INSERT INTO inbox_log (event_id, flow_id, seq, body, traceparent, committed_at, received_at)
        SELECT {1 text}, {2 text}, {3 bigint}, {4 text}, {5 text}, {6 bigint}, ?17
        RETURNING position
      ), moved AS (
        INSERT INTO projection (flow_id, last_seq, state, held, amount, history, type)
        SELECT {10 text}, {11 bigint}, {12 text}, {13 bigint}, {14 bigint}, {15 text}, {16 text}
        ON CONFLICT (flow_id) DO UPDATE
        SET last_seq = excluded.last_seq, state = excluded.state, held = excluded.held, amount = excluded.amount, history = excluded.history
        WHERE projection.last_seq < excluded.last_seq
        RETURNING 1
      ), applied AS (
        INSERT INTO effect (event_id, flow_id, seq, kind, held, moved_to, at)
        SELECT {1 text}, {2 text}, {3 bigint}, {7 text}, {8 bigint}, {9 text}, ?17
        WHERE (SELECT %s FROM moved HAVING count(*) = ?18) IS NOT NULL
        RETURNING position
      )
      SELECT CAST(CASE
        WHEN (array_agg(position))[1] = min(position) AND min(position) > coalesce((SELECT max(position) FROM inbox_log), 0)
          AND (SELECT position FROM applied LIMIT 1) > coalesce((SELECT max(position) FROM effect), 0)
        THEN NULL ELSE '%s' END AS integer)
      FROM stored\
      """
          .formatted(Dialect.lock("'effect'::regclass"), Dialect.GUARD_FAILED)
          .replaceAll("\\{(\\d+) (\\w+)}", "unnest(CAST(?$1 AS $2[]))");

  private SqlArrivalRows() {}

  /** The entries and the steps are those of the same events, in the page's order. */
  static void write(Transaction tx, List<InboxEntry> entries, List<Applied> steps, Instant now) {
    var events =
        IntStream.range(0, steps.size()).mapToObj(i -> row(entries.get(i), steps.get(i))).toList();
    // The flows are locked in the order of their IDs, as everywhere.
    Map<String, Projection> flows = new TreeMap<>();
    steps.forEach(step -> flows.put(step.moved().flowId().value(), step.moved()));
    List<Object> arguments = new ArrayList<>(Columns.of(events));
    arguments.addAll(Columns.of(flows.values().stream().map(ProjectionTable::columns).toList()));
    arguments.add(now.toEpochMilli());
    arguments.add(flows.size());
    tx.defer(WRITE, arguments.toArray());
  }

  private static List<?> row(InboxEntry entry, Applied step) {
    return List.of(
        entry.eventId().value(),
        entry.flowId().value(),
        entry.seq(),
        entry.body(),
        entry.trace().map(TraceParent::value),
        entry.context().committedAt().map(Instant::toEpochMilli),
        step.effect().kind().value(),
        step.effect().held(),
        step.movedTo());
  }
}
