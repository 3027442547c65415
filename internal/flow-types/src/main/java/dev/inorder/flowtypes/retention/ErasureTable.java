package dev.inorder.flowtypes.retention;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.DeletionStore.Erasure;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The columns of the table {@code erasure} that both services have. */
public final class ErasureTable {
  private static final String FIND_ALL =
      "SELECT flow_id, seq, erased_at FROM erasure WHERE flow_id IN (?)";

  private static final String BEGIN =
      """
      INSERT INTO erasure (flow_id, seq, since) VALUES (?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE SET seq = excluded.seq, since = excluded.since, erased_at = NULL
      WHERE erasure.seq < excluded.seq\
      """;

  private static final String PENDING =
      "SELECT flow_id FROM erasure WHERE erased_at IS NULL AND flow_id > ? ORDER BY flow_id LIMIT ?";

  private static final String FINISH =
      "UPDATE erasure SET erased_at = ? WHERE flow_id = ? AND erased_at IS NULL";

  private static final String REOPEN =
      "UPDATE erasure SET since = ?, erased_at = NULL WHERE flow_id = ? AND erased_at IS NOT NULL";

  private static final String CANCEL =
      "DELETE FROM erasure WHERE flow_id = ? AND seq = ? AND erased_at IS NULL";

  private ErasureTable() {}

  public static Optional<Erasure> find(Snapshot view, FlowId flow) {
    return Optional.ofNullable(findAll(view, List.of(flow)).get(flow));
  }

  public static Map<FlowId, Erasure> findAll(Snapshot view, List<FlowId> flows) {
    return flows.isEmpty()
        ? Map.of()
        : view.map(
            FIND_ALL,
            row -> new FlowId(row.text(1)),
            row -> new Erasure(row.integer(2), row.time(3).isPresent()),
            flows.stream().map(FlowId::value).toList());
  }

  /** Notes an erasure event, unless it is known. */
  public static void begin(Transaction tx, Event erasure, Instant now) {
    tx.defer(BEGIN, erasure.flowId().value(), erasure.seq(), now.toEpochMilli());
  }

  public static void finish(Transaction tx, FlowId flow, Instant now) {
    tx.defer(FINISH, now.toEpochMilli(), flow.value());
  }

  /** Has a finished erasure run again. */
  public static void reopen(Transaction tx, FlowId flow, Instant now) {
    tx.defer(REOPEN, now.toEpochMilli(), flow.value());
  }

  /** Forgets an unfinished erasure whose event is removed. */
  public static void cancel(Transaction tx, FlowId flow, long seq) {
    tx.defer(CANCEL, flow.value(), seq);
  }

  static List<FlowId> pending(Snapshot view, Optional<FlowId> after, int limit) {
    return view.list(
        PENDING, row -> new FlowId(row.text(1)), after.map(FlowId::value).orElse(""), limit);
  }
}
