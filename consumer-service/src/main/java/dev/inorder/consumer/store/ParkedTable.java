package dev.inorder.consumer.store;

import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code parked}. */
public final class ParkedTable {
  /** How many parked flows are {@linkplain ParkedFlow#isStalled stalled}, as a scalar query. */
  public static final String STALLED =
      "(SELECT count(*) FROM (SELECT 1 FROM parked WHERE reason <> 'missing' OR tries > 0 LIMIT 10000) AS stalled)";

  private static final String SELECT =
      "SELECT flow_id, seq, event_id, reason, since, tries, retry_at FROM parked";
  private static final String FIND_ALL = SELECT + " WHERE flow_id IN (?)";
  private static final String LIST = SELECT + " WHERE flow_id > ? ORDER BY flow_id LIMIT ?";

  /** A retry that is too far ahead is from before a backward step of the clock. */
  private static final String DUE =
      """
      SELECT * FROM (%1$s WHERE retry_at > ?2 ORDER BY retry_at LIMIT ?3) AS distant
      UNION ALL SELECT * FROM (%1$s WHERE retry_at <= ?1 ORDER BY retry_at LIMIT ?3) AS due LIMIT ?3\
      """
          .formatted(SELECT);

  private static final String PUT =
      """
      INSERT INTO parked (flow_id, seq, event_id, reason, since, tries, retry_at) VALUES (?, ?, ?, ?, ?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE SET seq = excluded.seq, event_id = excluded.event_id, reason = excluded.reason,
        since = excluded.since, tries = excluded.tries, retry_at = excluded.retry_at\
      """;

  private static final String REMOVE = "DELETE FROM parked WHERE flow_id IN (?)";

  /** The new version discards a page that is being fetched. */
  private static final String INTERRUPT =
      "UPDATE upstream SET version = version + 1 WHERE from_now IS NOT NULL";

  private ParkedTable() {}

  public static Map<FlowId, ParkedFlow> findAll(Snapshot view, Collection<FlowId> flows) {
    return view.map(
        FIND_ALL, row -> new FlowId(row.text("flow_id")), ParkedTable::parked, ids(flows));
  }

  public static List<ParkedFlow> list(Snapshot view, Optional<FlowId> after, int limit) {
    return view.list(LIST, ParkedTable::parked, after.map(FlowId::value).orElse(""), limit);
  }

  public static List<ParkedFlow> due(Snapshot view, Instant now, int limit) {
    var farthest = now.plus(ParkedFlow.LONGEST_BACKOFF.multipliedBy(2));
    return view.list(DUE, ParkedTable::parked, now.toEpochMilli(), farthest.toEpochMilli(), limit);
  }

  public static void put(Transaction tx, Collection<ParkedFlow> flows) {
    if (!flows.isEmpty()) {
      tx.changeOneEach(
          PUT,
          flows.stream()
              .map(flow ->
                  List.of(
                      flow.flow().value(),
                      flow.seq(),
                      flow.event().map(EventId::value),
                      flow.reason().word(),
                      flow.since().toEpochMilli(),
                      flow.tries(),
                      flow.retryAt().toEpochMilli()))
              .toList());
    }
  }

  public static void remove(Transaction tx, Collection<FlowId> flows) {
    if (!flows.isEmpty()) {
      tx.defer(REMOVE, ids(flows));
    }
  }

  /** Has a flow fetched again from a seq or before, if the inbox reads a feed. */
  public static void refetch(Transaction tx, FlowId flow, long seq, Instant now) {
    if (tx.change(INTERRUPT) == 1) {
      long first =
          findAll(tx, List.of(flow)).values().stream().map(ParkedFlow::seq).reduce(seq, Math::min);
      put(
          tx,
          List.of(ParkedFlow.at(flow, first, Optional.empty(), ParkedFlow.Reason.MISSING, now)));
    }
  }

  private static List<String> ids(Collection<FlowId> flows) {
    return flows.stream().map(FlowId::value).toList();
  }

  private static ParkedFlow parked(Row row) {
    return new ParkedFlow(
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        row.optionalText("event_id").map(EventId::new),
        Word.parse(ParkedFlow.Reason.class, row.text("reason")).orElse(ParkedFlow.Reason.MISSING),
        row.time("since").orElseThrow(),
        row.integer("tries"),
        row.time("retry_at").orElseThrow());
  }
}
