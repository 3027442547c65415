package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Set;

/** The table {@code acknowledged} lists events whose delivery an operator has given up. */
public final class AcknowledgedTable {
  private static final String ADD =
      "INSERT INTO acknowledged (position, flow_id, seq) VALUES (?, ?, ?)";
  private static final String SEQS = "SELECT seq FROM acknowledged WHERE flow_id = ? ORDER BY seq";
  private static final String POSITIONS = "SELECT position FROM acknowledged WHERE flow_id IN (?)";

  private static final String LAPSE =
      """
      DELETE FROM acknowledged WHERE flow_id = ?1 AND seq BETWEEN ?2 AND ?3
        AND seq > coalesce((SELECT applied FROM ahead WHERE flow_id = ?1), 0)\
      """;

  private AcknowledgedTable() {}

  public static void add(Transaction tx, OutboxEntry entry) {
    tx.changeOne(ADD, entry.position(), entry.flowId().value(), entry.seq());
  }

  public static List<Long> seqs(Snapshot view, FlowId flow) {
    return view.list(SEQS, row -> row.integer(1), flow.value());
  }

  /** The acknowledged positions in the flows of some entries. */
  public static Set<Long> positions(Snapshot view, List<OutboxEntry> entries) {
    var flows = entries.stream().map(entry -> entry.flowId().value()).toList();
    return Set.copyOf(view.list(POSITIONS, row -> row.integer(1), flows));
  }

  public static boolean has(Snapshot view, OutboxEntry entry) {
    return seqs(view, entry.flowId()).contains(entry.seq());
  }

  /** Has events delivered after all, because the consumer lost their rivals; returns how many. */
  public static int lapse(Transaction tx, FlowId flow, long fromSeq, long toSeq) {
    return tx.change(LAPSE, flow.value(), fromSeq, toSeq);
  }
}
