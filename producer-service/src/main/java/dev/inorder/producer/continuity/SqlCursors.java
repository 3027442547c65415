package dev.inorder.producer.continuity;

import dev.inorder.producer.continuity.ReaderPosition.Status;
import dev.inorder.producer.model.FeedPoint;
import dev.inorder.producer.store.FeedRunTable;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.List;

/**
 * Checks the readers' cursors in one snapshot of the feed.
 *
 * @param key signs the cursors
 * @param epoch the number of the current one
 * @param head the feed's last number
 * @param slots the outbox positions of some numbers, which save a query when an event is looked up
 */
public record SqlCursors(
    Snapshot view, String key, long epoch, long head, List<FeedRunTable.Slot> slots) {
  /** While the result of this scalar query stays the same, so does the {@link #issuer}. */
  public static final String VERSION = "(SELECT max(number) FROM epoch)";

  /** What {@link #read} needs of a query on the table {@code feed}. */
  public static final String COLUMNS = "cursor_key, " + VERSION + " AS epoch";

  /**
   * Up to which number the feed is still the same as in an earlier epoch. It is 0 if a restore has
   * lost that epoch itself.
   */
  private static final String SHARED_WITH_EPOCH =
      """
      SELECT coalesce(min(start), 0) FROM feed_epoch
      WHERE epoch > ?1 AND EXISTS (SELECT 1 FROM epoch WHERE number = ?1)\
      """;

  public static SqlCursors read(Snapshot view, Row row, long head, List<FeedRunTable.Slot> slots) {
    return new SqlCursors(view, row.text("cursor_key"), row.integer("epoch"), head, slots);
  }

  /** The number whose event {@link #locate} looks up for a cursor. */
  public static long furthest(String cursor) {
    return FeedCursor.parse(cursor).map(parsed -> parsed.furthest().number()).orElse(0L);
  }

  /** The result of {@link #VERSION} in this snapshot. */
  public long version() {
    return epoch;
  }

  public ReaderPosition locate(String reader, String text) {
    var row = ReaderCopyStore.find(view, reader);
    var given = FeedCursor.parse(text);
    var signed = given.filter(cursor -> cursor.text(key).equals(text));
    if (signed.filter(this::isHeld).isPresent()) {
      return ReaderPosition.held(row, signed.get());
    }
    // A loss in an earlier epoch was settled by the resume that ended it. Any other loss reveals a
    // restore that has not been resumed, or a cursor from a copy of this producer.
    boolean isLost = signed.filter(cursor -> cursor.epoch() >= epoch).isPresent();
    var status = text.isEmpty() ? Status.NEW : isLost ? Status.LOST : Status.FOREIGN;
    long shared = signed.map(cursor -> Math.min(cursor.number(), sharedWith(cursor))).orElse(0L);
    // A reader with a cursor but no row joined after the backup. The number of its start may since
    // have gone to a newer event, which it must not skip.
    long start =
        given
            .filter(ignored -> row.isEmpty())
            .map(FeedCursor::start)
            .map(first ->
                FeedRunTable.lastCommittedBy(view, first.at(), Math.min(first.number(), head)))
            .orElse(status == Status.NEW ? head : 0);
    return new ReaderPosition(
        row, signed, status, shared, start, FeedRunTable.point(view, head, List.of()));
  }

  /** What issues the cursors of this snapshot, also after it has ended. */
  public CursorIssuer issuer() {
    return new CursorIssuer(
        key, new EpochRule(epoch, epoch > 1 ? EpochStore.all(view) : List.of()));
  }

  private boolean isHeld(FeedCursor cursor) {
    var furthest = cursor.furthest();
    if (furthest.number() > head) {
      return false;
    }
    var check = FeedRunTable.point(view, furthest.number(), slots).check();
    // A deleted event cannot be compared, so only the epochs can tell.
    return List.of(check, furthest.check()).contains(FeedPoint.UNCHECKED)
        ? cursor.epoch() == epoch || furthest.number() <= sharedWith(cursor)
        : check.equals(furthest.check());
  }

  private long sharedWith(FeedCursor cursor) {
    return view.one(SHARED_WITH_EPOCH, row -> row.integer(1), cursor.epoch());
  }
}
