package dev.inorder.consumer.store;

import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.flowtypes.retention.Cut;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The columns of {@code projection} that hold a flow's base. */
public final class BaseTable {
  private static final String FIND_ALL =
      """
      SELECT flow_id, type, base_seq, base_state, amount, coalesce(base_history, CASE WHEN base_seq = last_seq THEN history END) AS history,
        (SELECT seq FROM erasure WHERE flow_id = projection.flow_id) AS erased_seq
      FROM projection WHERE flow_id IN (?) AND base_seq IS NOT NULL\
      """;

  private static final String BETWEEN =
      """
      SELECT base_position, flow_id, base_seq FROM projection WHERE base_position > ? AND base_position <= ?
      ORDER BY base_position LIMIT (SELECT ?)\
      """;

  /**
   * The latest commit time up to a seq. An event that waited for its flow's lock can be older than
   * its predecessor. The time of applying is an upper bound for an event that came without its
   * commit time, as a base does. A time in the future would hide reused seqs until then, so it is
   * limited.
   */
  private static final String COMMITTED_AT =
      """
      (SELECT CASE WHEN max(at) > %2$s THEN %2$s ELSE max(at) END FROM (
        SELECT coalesce(
          (SELECT committed_at FROM inbox WHERE flow_id = projection.flow_id AND seq = %1$s),
          (SELECT committed_at FROM typed_archive WHERE flow_id = projection.flow_id AND seq = %1$s),
          (SELECT at FROM effect WHERE flow_id = projection.flow_id AND seq = %1$s), 0) AS at
        UNION ALL SELECT committed_at FROM inbox
          WHERE flow_id = projection.flow_id AND seq > coalesce(projection.base_seq, 0) AND seq < %1$s
        UNION ALL SELECT committed_at FROM typed_archive
          WHERE flow_id = projection.flow_id AND seq > coalesce(projection.base_seq, 0) AND seq < %1$s
        UNION ALL SELECT projection.base_committed_at WHERE projection.base_seq IS NOT NULL
      ) AS deleted)\
      """;

  /** Without a join, which might read the whole table. */
  private static final Sql PUT =
      new Sql(
          """
          UPDATE projection SET base_seq = ?2, base_position = ?3, base_state = ?4, base_history = ?5, base_committed_at = %s
          WHERE flow_id = ?1 AND coalesce(base_seq, 0) < ?2\
          """
              .formatted(COMMITTED_AT.formatted("?2", "?6")),
          """
          UPDATE projection SET (base_seq, base_position, base_state, base_history, base_committed_at) = (
            SELECT (?2::bigint[])[place], (?3::bigint[])[place], (?4::text[])[place], (?5::text[])[place], %s
            FROM array_position(?1::text[], flow_id) AS place)
          WHERE flow_id = ANY (?1::text[]) AND coalesce(base_seq, 0) < (?2::bigint[])[array_position(?1::text[], flow_id)]\
          """
              .formatted(COMMITTED_AT.formatted("(?2::bigint[])[place]", "(?6::bigint[])[1]")));

  private BaseTable() {}

  /** A flow's last deleted effect. */
  public record Last(long position, FlowId flow, long seq) {}

  public static Optional<Base> find(Snapshot view, FlowId flow) {
    return findAll(view, List.of(flow)).values().stream().findFirst();
  }

  /** Those whose positions are after one and up to another, in that order. */
  public static List<Last> between(Snapshot view, long after, long last, int limit) {
    return view.list(
        BETWEEN,
        row -> new Last(row.integer(1), new FlowId(row.text(2)), row.integer(3)),
        after,
        last,
        limit);
  }

  public static Map<FlowId, Base> findAll(Snapshot view, List<FlowId> flows) {
    return view.map(
        FIND_ALL,
        row -> new FlowId(row.text("flow_id")),
        BaseTable::base,
        flows.stream().map(FlowId::value).toList());
  }

  /** Moves the bases. Their events must still be stored. */
  public static void put(Transaction tx, List<Cut> cuts, Instant now) {
    tx.changeEach(
        PUT,
        cuts.stream()
            .map(cut ->
                List.of(
                    cut.base().flowId().value(),
                    cut.base().seq(),
                    cut.last().position(),
                    cut.base().standing().state(),
                    cut.storedHistory(),
                    now.plus(Elapsed.SKEW).toEpochMilli()))
            .toList());
  }

  private static Base base(Row row) {
    boolean isErased = row.integer("erased_seq") > 0;
    return new Base(
        new FlowId(row.text("flow_id")),
        row.optionalText("type"),
        row.integer("base_seq"),
        new Standing(row.text("base_state"), row.integer("amount")),
        History.of(row.optionalText("history").filter(ignored -> !isErased)),
        isErased);
  }
}
