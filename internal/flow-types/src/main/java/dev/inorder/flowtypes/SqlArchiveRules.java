package dev.inorder.flowtypes;

import dev.inorder.storage.Sql;
import dev.inorder.storage.service.Archive;
import dev.inorder.types.FlowType;
import java.util.List;

/**
 * What moves from an outbox or an inbox to its archive tables. A built-in flow goes to {@code
 * archive} as a whole, once it is finished. The events of a typed flow go to {@code typed_archive}
 * one by one. The last event of all stays, because the next one is numbered by its position.
 *
 * @param isSettled a condition on the event {@code step} that both tables require
 * @param isFlowDue what else a finished flow (alias flow) must meet; its first event is {@code
 *     first}
 * @param isEventDue what else the event {@code step} of a typed flow must meet
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public record SqlArchiveRules(
    String ledger,
    String flows,
    Columns columns,
    String isSettled,
    String isFlowDue,
    String isEventDue) {
  private static final String LAST =
      """
      SELECT position, coalesce({age}, 0) FROM {ledger}
      WHERE position > ? ORDER BY position LIMIT 1 OFFSET ?\
      """;

  /** A flow with a damaged body stays where it can be repaired. */
  private static final String DUE_FLOWS =
      """
      SELECT first.flow_id, 0 FROM {ledger} AS first JOIN {flows} AS flow USING (flow_id)
      WHERE first.position > ?1 AND first.position <= ?2 AND first.seq = 1
      AND flow.type IS NULL AND flow.state IN (?4) AND %s
      AND NOT EXISTS (
        SELECT 1 FROM {ledger} AS step WHERE step.flow_id = first.flow_id
        AND (NOT (%s) OR step.{age} >= ?3 OR NOT json_valid(step.body)
          OR step.position = (SELECT max(position) FROM {ledger}))
      )\
      """;

  private static final String DUE_EVENTS =
      """
      SELECT event_id, octet_length(body) FROM {ledger} AS step
      WHERE position > ?1 AND position <= ?2 AND position < (SELECT max(position) FROM {ledger})
      AND (SELECT type FROM {flows} WHERE flow_id = step.flow_id) IS NOT NULL
      AND {age} < ?3 AND %s AND %s ORDER BY position\
      """;

  /** SQLite packs a flow into one row. A server has the space to keep the rows as they are. */
  private static final String PACK =
      """
      INSERT INTO archive (flow_id, steps)
      SELECT flow_id, json_group_array(
        json_array(position, %s, event_id, seq,
          body ->> 'kind', json(body -> 'payload'), body ->> 'schema'%s)
        ORDER BY seq
      )
      FROM {ledger} WHERE flow_id IN (?) GROUP BY flow_id\
      """;

  private static final String COPY =
      """
      INSERT INTO %1$s (position, event_id, flow_id, seq, body, %2$s)
      SELECT position, event_id, flow_id, seq, body, %2$s FROM {ledger} WHERE %3$s IN (?)\
      """;

  private static final String REMOVE = "DELETE FROM {ledger} WHERE %s IN (?)";

  /**
   * The ledger's own columns: the time by which an event's age is judged, and those that each kind
   * of archive row keeps.
   *
   * @param packedLast those that follow the event in a packed step, each after a comma
   */
  public record Columns(
      String age, String packed, String packedLast, String copied, String typed) {}

  public Archive archive() {
    var flow =
        new Archive.Rule(
            sql(DUE_FLOWS.formatted(isFlowDue, isSettled)),
            new Sql(
                sql(PACK.formatted(columns.packed, columns.packedLast)),
                sql(COPY.formatted("archive", columns.copied, "flow_id"))),
            sql(REMOVE.formatted("flow_id")));
    var copy = sql(COPY.formatted("typed_archive", columns.typed, "event_id"));
    var event =
        new Archive.Rule(
            sql(DUE_EVENTS.formatted(isSettled, isEventDue)),
            new Sql(copy, copy),
            sql(REMOVE.formatted("event_id")));
    return new Archive(sql(LAST), List.of(flow, event), FlowType.BUILT_IN.shape().endStates());
  }

  private String sql(String template) {
    return template
        .replace("{ledger}", ledger)
        .replace("{flows}", flows)
        .replace("{age}", columns.age);
  }
}
