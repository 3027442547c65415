package dev.inorder.consumer.subscription.queue;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Optional;

/** The table {@code subscription_replay} has the replays that are still queueing. */
final class ReplayTable {
  private static final String FIND =
      "SELECT only_flow, kinds, only_missed, flow_id, seq, events - queued FROM subscription_replay WHERE subscription = ?";
  private static final String ADD =
      """
      INSERT INTO subscription_replay (subscription, only_flow, kinds, only_missed, flow_id, seq, events, queued)
      VALUES (?, ?, ?, ?, ?, ?, ?, 0) ON CONFLICT DO NOTHING\
      """;
  private static final String MOVE =
      "UPDATE subscription_replay SET flow_id = ?, seq = ?, queued = queued + ? WHERE subscription = ?";
  private static final String DELETE = "DELETE FROM subscription_replay WHERE subscription = ?";

  private ReplayTable() {}

  /**
   * A replay, and the event from which it continues backwards.
   *
   * @param left an estimate of the events that it has yet to queue
   */
  record Job(Replay replay, String flow, long seq, long left) {}

  static Optional<Job> find(Snapshot view, long id) {
    return view.find(
        FIND,
        row ->
            new Job(
                new Replay(
                    row.optionalText(1).map(FlowId::new),
                    List.of(row.text(2).split(" ", -1)),
                    row.flag(3)),
                row.text(4),
                row.integer(5),
                Math.max(1, row.integer(6))),
        id);
  }

  /** Returns false if the subscription already has a replay. */
  static boolean add(Transaction tx, long id, Job job) {
    var replay = job.replay;
    return tx.change(
            ADD,
            id,
            replay.flow().map(FlowId::value),
            String.join(" ", replay.kinds()),
            replay.isOnlyMissed(),
            job.flow,
            job.seq,
            job.left)
        == 1;
  }

  static void move(Transaction tx, long id, String flow, long seq, int queued) {
    tx.defer(MOVE, flow, seq, queued, id);
  }

  static void delete(Transaction tx, long id) {
    tx.defer(DELETE, id);
  }
}
