package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Optional;

/**
 * The table {@code consumer_position} says up to where the consumer's progress is recorded, and how
 * far a restored consumer has been refilled.
 */
public final class ConsumerPositionTable {
  private static final String POSITION = "SELECT position FROM consumer_position";
  private static final String MOVE =
      "UPDATE consumer_position SET position = ?, bookmark = coalesce(?, bookmark)";
  private static final String BOOKMARK = "SELECT bookmark FROM consumer_position";

  private static final String BEGIN_ANEW =
      "UPDATE consumer_position SET all_told = 0, refill_after = '', refill_seq = NULL";
  private static final String IS_RETELLING = "SELECT 1 FROM consumer_position WHERE all_told = 0";
  private static final String END_RETELLING = "UPDATE consumer_position SET all_told = 1";

  private static final String REFILL_AFTER =
      """
      SELECT refill_after FROM consumer_position WHERE all_told = 1 AND refill_after IS NOT NULL\
      """;
  private static final String REFILLED =
      "UPDATE consumer_position SET refill_after = ?, refill_seq = ?";
  private static final String PARTLY_REFILLED =
      """
      SELECT flow_id, applied, refill_seq - 1, seq
      FROM consumer_position JOIN flow ON flow_id = refill_after WHERE refill_seq IS NOT NULL\
      """;

  private ConsumerPositionTable() {}

  public static String position(Snapshot view) {
    return view.one(POSITION, row -> row.text(1));
  }

  public static String bookmark(Snapshot view) {
    return view.one(BOOKMARK, row -> row.text(1));
  }

  public static void move(Transaction tx, String next, Optional<String> bookmark) {
    tx.defer(MOVE, next, bookmark);
  }

  /** The consumer tells everything once more. */
  public static void beginAnew(Transaction tx) {
    tx.changeOne(BEGIN_ANEW);
  }

  public static boolean isResendingProgress(Snapshot view) {
    return view.exists(IS_RETELLING);
  }

  /** From now on the consumer tells what is new. */
  public static void endRetelling(Transaction tx) {
    tx.changeOne(END_RETELLING);
  }

  /** The flow behind which to refill, empty for the first; nothing where there is nothing to do. */
  public static Optional<String> refillAfter(Snapshot view) {
    return view.find(REFILL_AFTER, row -> row.text(1));
  }

  /** Notes how far it is refilled; nothing where it is to the end. */
  public static void refilled(Transaction tx, Optional<String> after) {
    tx.changeOne(REFILLED, after, Optional.empty());
  }

  public static void pauseRefill(Transaction tx, FlowId flow, long nextSeq) {
    tx.changeOne(REFILLED, flow.value(), nextSeq);
  }

  /** The rest of the flow in which the refill was paused. */
  public static Optional<FlowTable.Unfinished> partlyRefilled(Snapshot view) {
    return view.find(
        PARTLY_REFILLED,
        row ->
            new FlowTable.Unfinished(
                new FlowId(row.text(1)), Math.max(row.integer(2), row.integer(3)), row.integer(4)));
  }
}
