package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Collection;
import java.util.Set;

/** Typed events are held until the consumer announces that it accepts them. */
public final class SqlTypedEventHold {
  private static final String IS_ON = "SELECT 1 FROM consumer_position WHERE typed_events = 0";
  private static final String AFFECTS_ANY =
      """
      SELECT 1 FROM consumer_position
      WHERE typed_events = 0 AND EXISTS (SELECT 1 FROM flow_type_event)\
      """;

  /** IS NOT NULL would let the planner scan the index of all typed flows. */
  private static final String TYPED =
      "SELECT flow_id FROM flow WHERE length(type) > 0 AND flow_id IN (?)";

  private static final String UPDATE =
      "UPDATE consumer_position SET typed_events = ?1, deletion = ?2 WHERE typed_events <> ?1 OR deletion <> ?2";

  private static final String ACCEPTS_DELETIONS =
      "SELECT 1 FROM consumer_position WHERE deletion = 1";

  private static final String DEFERS_DELETIONS =
      """
      SELECT 1 FROM consumer_position WHERE deletion = 0 AND position <> ''
        AND (EXISTS (SELECT 1 FROM erasure) OR (SELECT events FROM deletion) > 0)\
      """;

  private SqlTypedEventHold() {}

  public static boolean isOn(Snapshot view) {
    return view.exists(IS_ON);
  }

  /**
   * Whether there may be erasures or bases to send, and the consumer or its relay is known to be
   * too old for them.
   */
  public static boolean defersDeletions(Snapshot view) {
    return view.exists(DEFERS_DELETIONS);
  }

  /** Whether both have announced that they know erasures and bases. */
  public static boolean acceptsDeletions(Snapshot view) {
    return view.exists(ACCEPTS_DELETIONS);
  }

  public static boolean affectsAnyFlow(Snapshot view) {
    return view.exists(AFFECTS_ANY);
  }

  public static Set<FlowId> typedFlows(Snapshot view, Collection<FlowId> flows) {
    var ids = flows.stream().map(FlowId::value).toList();
    return Set.copyOf(view.list(TYPED, row -> new FlowId(row.text(1)), ids));
  }

  /** Follows the consumer's announcement, also after a downgrade; returns whether it changed. */
  public static boolean update(Transaction tx, ConsumerChanges changes) {
    return tx.change(UPDATE, changes.acceptsTypedEvents(), changes.acceptsDeletions()) > 0;
  }
}
