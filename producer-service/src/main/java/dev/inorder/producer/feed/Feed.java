package dev.inorder.producer.feed;

import dev.inorder.producer.reader.Reader;
import java.util.Optional;

/** The feed, as one store keeps it. Each method is one whole transaction. */
public interface Feed {
  /** What the store has of a reader and its cursor. */
  Place locate(Fetch request);

  /** The events after a number, or those of the request's flows. */
  Page read(Fetch request, long after);

  /**
   * Where a reader stands.
   *
   * @param held its cursor, if that names an event of this feed
   * @param lostIn the epoch of its cursor, if this database issued it and no longer has its event
   * @param shared up to this number the reader has read the events that are here now
   * @param head the last number of the feed
   * @param idle the page to send if nothing follows; empty if the reader needs a new cursor or a
   *     definition
   */
  record Place(
      Optional<Reader> reader,
      Optional<Cursor> held,
      Optional<Long> lostIn,
      long shared,
      long head,
      Optional<Page> idle) {}
}
