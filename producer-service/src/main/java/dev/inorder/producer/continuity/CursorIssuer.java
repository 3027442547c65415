package dev.inorder.producer.continuity;

import dev.inorder.producer.continuity.ReaderPosition.Status;
import dev.inorder.producer.model.FeedPoint;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.TypeFilter;
import java.time.Instant;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Issues the readers' cursors in one epoch.
 *
 * @param key signs the cursors
 */
public record CursorIssuer(String key, EpochRule epochs) {
  /**
   * Where a reader stands once it has stored a page that ends at a number.
   *
   * @param points finds the commit that has a number
   */
  public ReaderPosition next(
      ReaderPosition from,
      ReaderRow row,
      long last,
      LongFunction<FeedPoint> points,
      TypeFilter filter) {
    // During a reread, the cursor still names the latest event that the reader has. A restore that
    // loses that event would otherwise go unnoticed.
    var furthest =
        from.status() != Status.NEW && from.anchor().number() >= last
            ? from.anchor()
            : points.apply(last);
    return ReaderPosition.held(Optional.of(row), cursor(last, furthest, row, filter));
  }

  public String text(ReaderPosition position) {
    return position.cursor().orElseThrow().text(key);
  }

  /** Whether the reader has read up to the last number, and would get the same cursor again. */
  public boolean isAtHead(ReaderPosition position, long head, TypeFilter filter) {
    return position.status() == Status.HELD
        && position
            .row()
            .map(row -> cursor(head, position.anchor(), row, filter))
            .equals(position.cursor());
  }

  /** Whether a restore, or a deletion of the reader, may have lost what it has reported. */
  public boolean hasForgotten(ReaderPosition position, Reader reader) {
    return position.status() != Status.NEW
        && position.cursor().stream()
            .noneMatch(
                old -> old.epoch() == epochs.current() && old.start().equals(reader.start()));
  }

  /** The member {@code conflicts_before} for a commit time; see {@link EpochRule}. */
  public Optional<Instant> conflictsBefore(Instant committedAt) {
    return epochs.conflictsBefore(committedAt);
  }

  private FeedCursor cursor(long number, FeedPoint furthest, ReaderRow row, TypeFilter filter) {
    return new FeedCursor(epochs.current(), number, furthest, row.reader().start(), filter);
  }
}
