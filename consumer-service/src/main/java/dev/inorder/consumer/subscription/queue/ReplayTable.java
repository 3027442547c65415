package dev.inorder.consumer.subscription.queue;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table {@code subscription_replay} has the replays that are still queueing. */
final class ReplayTable {

  private static final String FIND =
      """
      SELECT only_flow, kinds, only_missed, flow_id, seq, events - queued, only_skipped,
        coalesce(first_seq, 0), coalesce(last_seq, ?2), coalesce(first_at, 0), coalesce(last_at, ?2), started_at, is_resend, is_backfill
      FROM subscription_replay WHERE subscription = ?1\
      """;
  private static final String ADD =
      """
      INSERT INTO subscription_replay (subscription, only_flow, kinds, only_missed, only_skipped,
        first_seq, last_seq, first_at, last_at, flow_id, seq, events, started_at, is_resend, is_backfill, queued)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0) ON CONFLICT DO NOTHING\
      """;
  private static final String MOVE =
      "UPDATE subscription_replay SET flow_id = ?, seq = ?, queued = queued + ? WHERE subscription = ?";
  private static final String DELETE = "DELETE FROM subscription_replay WHERE subscription = ?";

  private ReplayTable() {}

  /**
   * A replay, and the event from which it continues backwards.
   *
   * @param left an estimate of the events that it has yet to queue
   * @param startedAt empty if the row predates that column
   */
  record Job(Replay replay, String flow, long seq, long left, Optional<Instant> startedAt) {}

  static Optional<Job> find(Snapshot view, long id) {
    return view.find(
        FIND,
        row ->
            new Job(
                replay(row),
                row.text(4),
                row.integer(5),
                Math.max(1, row.integer(6)),
                row.time(12)),
        id,
        Long.MAX_VALUE);
  }

  private static Replay replay(Row row) {
    if (row.flag(14)) {
      return Replay.backfill(List.of(row.text(2).split(" ", -1)));
    }
    var withMissed = row.flag(7) ? Replay.Only.UNHANDLED : Replay.Only.MISSED;
    var withoutMissed = row.flag(7) ? Replay.Only.SKIPPED : Replay.Only.ANY;
    return new Replay(
        row.optionalText(1)
            // Release 0.5 stores some replays with a tab before the flow, or in its place.
            .map(flow -> flow.replaceFirst("^\t", ""))
            .filter(flow -> !flow.isEmpty())
            .map(FlowId::new),
        List.of(row.text(2).split(" ", -1)),
        row.flag(3) ? withMissed : withoutMissed,
        new Replay.Range(row.integer(8), row.integer(9)),
        new Replay.Range(row.integer(10), row.integer(11)),
        row.flag(13));
  }

  /** When the backfill that is queueing began, if there is one. */
  static Optional<Instant> backfillStart(Snapshot view, long id) {
    return find(view, id)
        .filter(job -> job.replay.only() == Replay.Only.BACKFILLED)
        .flatMap(Job::startedAt);
  }

  /** Returns false if the subscription already has a replay. */
  static boolean add(Transaction tx, long id, Job job, Instant now) {
    var replay = job.replay;
    return tx.change(
            ADD,
            id,
            replay.flow().map(FlowId::value),
            String.join(" ", replay.kinds()),
            replay.only() != Replay.Only.ANY && replay.only() != Replay.Only.SKIPPED,
            replay.only() == Replay.Only.SKIPPED || replay.only() == Replay.Only.UNHANDLED,
            replay.seqs().first(),
            replay.seqs().last(),
            replay.times().first(),
            replay.times().last(),
            job.flow,
            job.seq,
            job.left,
            now.toEpochMilli(),
            replay.isResend(),
            replay.only() == Replay.Only.BACKFILLED)
        == 1;
  }

  static void move(Transaction tx, long id, String flow, long seq, int queued) {
    tx.defer(MOVE, flow, seq, queued, id);
  }

  static void delete(Transaction tx, long id) {
    tx.defer(DELETE, id);
  }
}
