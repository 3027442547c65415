package dev.inorder.producer.feed;

import dev.inorder.producer.reader.Reader;
import java.util.Optional;

/** The feed, as one store keeps it. Each method is one whole transaction. */
public interface Feed {
  /** What the store has of a reader and its cursor. */
  Place locate(Fetch request);

  /** The events after a number, or those of the request's flows. */
  Read read(Fetch request, Place place, Reader reader, long after);

  /** A page, and where its reader stands once it has stored it. */
  record Read(Page page, Place next) {}

  /**
   * Where a reader stands.
   *
   * @param cursor the one that it sent, if that is of this database or a copy
   * @param shared up to this number the reader has read the events that are here now
   * @param start where it began, if the store has to learn that from its cursor
   * @param anchor later transactions of the fetch require it, since a failover may lose it
   *     meanwhile
   * @param idle the page to send if nothing follows; empty if the reader needs a new cursor or a
   *     definition
   */
  record Place(
      Optional<Reader> reader,
      Optional<Cursor> cursor,
      Status status,
      long shared,
      long start,
      Point anchor,
      Optional<Page> idle) {
    /** Whether the reader has read events that the feed does not have. */
    boolean isAhead() {
      return status == Status.LOST || status == Status.FOREIGN;
    }
  }

  /** What a cursor is to this feed. */
  enum Status {
    /** The reader has none yet. */
    NEW,
    HELD,
    /** This very database issued it, and no longer has its events. */
    LOST,
    /** It is from before a known restore, from a copy, or damaged. */
    FOREIGN
  }
}
