package dev.inorder.consumer.retention;

import dev.inorder.consumer.inbox.ReceiveRule;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.store.EvictedTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;

/**
 * The payloads of an erased flow that are not among its applied events: those that wait beyond the
 * erasure and can never be applied, and those that were evicted.
 */
final class SqlLateEvents {
  private static final int PAGE = 100;

  /** Each may have a body of 1 MiB. */
  private static final int AT_ONCE = 10;

  private static final Signature BY = new Signature("consumer", "the flow is erased");

  private static final String EVICTED =
      "SELECT flow_id FROM evicted JOIN act USING (position) WHERE body <> ''";
  private static final String HAS_EVICTED = EVICTED + " AND flow_id = ? LIMIT 1";

  private static final String SUSPECTS =
      """
      SELECT flow_id FROM (SELECT flow_id FROM stall UNION %s) AS flow
      WHERE (SELECT erased_at FROM erasure WHERE flow_id = flow.flow_id) IS NOT NULL\
      """
          .formatted(EVICTED);

  private SqlLateEvents() {}

  /** The flows that count as erased and have such payloads, as release 0.5 leaves them. */
  static List<FlowId> overlooked(Snapshot view) {
    return view.list(SUSPECTS, row -> new FlowId(row.text(1))).stream()
        .filter(flow -> exist(view, flow))
        .toList();
  }

  static boolean exist(Snapshot view, FlowId flow) {
    return view.exists(HAS_EVICTED, flow.value()) || !waiting(view, flow).isEmpty();
  }

  /** The first of the events that wait beyond the erasure with a payload. */
  static List<InboxEntry> waiting(Snapshot view, FlowId flow) {
    long after = ErasureTable.find(view, flow).map(erasure -> erasure.seq()).orElse(Long.MAX_VALUE);
    while (true) {
      var page = SqlUnappliedEvents.toApply(view, flow, after, PAGE);
      var found =
          page.stream()
              .map(each -> each.load(view))
              .filter(entry -> entry.intact().map(ReceiveRule::hasPayload).orElse(true))
              .limit(AT_ONCE)
              .toList();
      if (!found.isEmpty() || page.size() < PAGE) {
        return found;
      }
      after = page.getLast().header().seq();
    }
  }

  /** Evicts some of them, and returns whether there were any. */
  static boolean evict(Transaction tx, FlowId flow, Instant now) {
    var entries = waiting(tx, flow);
    entries.forEach(entry -> EvictedTable.evict(tx, entry, BY, now));
    if (!entries.isEmpty()) {
      StallTable.remove(tx, List.of(flow));
    }
    return !entries.isEmpty();
  }
}
