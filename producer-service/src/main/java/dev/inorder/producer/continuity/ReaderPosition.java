package dev.inorder.producer.continuity;

import dev.inorder.producer.model.FeedPoint;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.TypeFilter;
import java.util.Optional;

/**
 * Where a reader stands in the feed.
 *
 * @param row empty before its first fetch, and if a restore of the producer has lost it
 * @param cursor the one that it sent, if this database or a copy of it has issued that
 * @param shared up to this number, the reader has read the same events that the feed has now
 * @param start where it begins if it has no row and reads from now
 * @param anchor the latest event that the reader may have. Later transactions of the fetch fail
 *     unless the feed still has it, because a failover between them may have lost it
 */
public record ReaderPosition(
    Optional<ReaderRow> row,
    Optional<FeedCursor> cursor,
    Status status,
    long shared,
    long start,
    FeedPoint anchor) {
  /** What a cursor is to this feed. */
  enum Status {
    /** The reader has none yet. */
    NEW,
    /** The feed has all that the reader has read. */
    HELD,
    /** The feed lacks its events, and no resume explains that, so this is a restore or a copy. */
    LOST,
    /** It is from before a restore that was resumed, or from another feed, or damaged. */
    FOREIGN
  }

  static ReaderPosition held(Optional<ReaderRow> row, FeedCursor cursor) {
    return new ReaderPosition(
        row,
        Optional.of(cursor),
        Status.HELD,
        cursor.number(),
        cursor.start().number(),
        cursor.furthest());
  }

  /** The flow types that the reader has read up to its cursor. */
  public Optional<TypeFilter> filter() {
    return cursor.map(FeedCursor::filter);
  }

  /**
   * The number after which the reader continues. If the feed lacks its cursor's event, it rereads
   * from the last number that is known to be shared.
   */
  long continuation(Reader stored) {
    return status == Status.HELD
        ? shared
        : Math.max(stored.start().number(), Math.min(shared, stored.progress().fetched()));
  }

  /**
   * Whether this database has read less than a row says, also counting what it is now rereading.
   * Nothing can be concluded from a cursor whose events the feed lacks.
   */
  boolean isBehind(Reader stored) {
    return switch (status) {
      case NEW -> stored.start().number() < stored.progress().fetched();
      case HELD -> anchor.number() < stored.progress().fetched();
      case LOST, FOREIGN -> false;
    };
  }

  /** Whether the reader has read events that the feed does not have. */
  boolean isAhead() {
    return status == Status.LOST || status == Status.FOREIGN;
  }
}
