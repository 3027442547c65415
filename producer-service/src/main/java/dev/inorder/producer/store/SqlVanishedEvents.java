package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Snapshot;
import java.util.List;

/** Finds events that have no row, although neither retention nor an erasure has deleted them. */
public final class SqlVanishedEvents {
  /** Whether nothing stands for the last event of a row of {@code flow}. */
  public static final String IS_TRUNCATED =
      """
      coalesce(
        (SELECT 1 FROM outbox WHERE flow_id = flow.flow_id AND seq = flow.seq),
        (SELECT 1 FROM flow_base WHERE flow_id = flow.flow_id AND seq >= flow.seq),
        (SELECT 1 FROM typed_archive WHERE flow_id = flow.flow_id AND seq = flow.seq),
        (SELECT 1 FROM archive WHERE flow_id = flow.flow_id LIMIT 1)
      ) IS NULL\
      """;

  /**
   * A base has the number of the last event that it stands for. The built-in flow's bases have 0,
   * and its archive has no numbers, so these may stand for any number.
   */
  private static final String MAY_BE_DELETED =
      """
      SELECT 1 WHERE (SELECT max(number) FROM flow_base) >= ? OR (SELECT min(number) FROM flow_base) = 0
        OR (SELECT min(flow_id) FROM archive) IS NOT NULL\
      """;

  private static final String TRUNCATED =
      """
      SELECT flow_id, type, 1 + (SELECT coalesce(max(seq), 0) FROM (
        SELECT max(seq) AS seq FROM outbox WHERE flow_id = flow.flow_id
        UNION ALL SELECT max(seq) FROM typed_archive WHERE flow_id = flow.flow_id
        UNION ALL SELECT seq FROM flow_base WHERE flow_id = flow.flow_id
      ) AS stored)
      FROM flow WHERE type IS NOT NULL AND %s LIMIT ?\
      """
          .formatted(IS_TRUNCATED);

  private SqlVanishedEvents() {}

  /** A flow whose events from a seq on have vanished. */
  public record Truncated(FlowId flow, String type, long seq) {}

  /**
   * The flows to which a number without a row may belong, unless a base may stand for it. This then
   * reads every flow. It leaves out those with a later event, which shows the gap by itself.
   */
  public static List<Truncated> owners(Snapshot view, long number, int limit) {
    return view.exists(MAY_BE_DELETED, number)
        ? List.of()
        : view.list(
            TRUNCATED,
            row -> new Truncated(new FlowId(row.text(1)), row.text(2), row.integer(3)),
            limit);
  }
}
