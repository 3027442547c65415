package dev.inorder.producer.reader;

import dev.inorder.event.Signature;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.producer.feed.Point;
import dev.inorder.producer.feed.TypeFilter;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The readers, as one store keeps them. Each method is one whole transaction. */
public interface Readers {
  List<Reader> all();

  /** The readers with their lag, and with up to so many of their stalled flows. */
  List<Status> list(Optional<String> name, int flowLimit);

  /** Returns the reader of that name, which may be an earlier one; empty if there are too many. */
  Optional<Reader> create(Reader reader, Point anchor);

  Recorded record(Contact contact);

  /**
   * Records a fetch while the producer is restored. The reader's progress stays as it was restored.
   */
  void compared(String name, Optional<String> url, Reader.Comparison comparison, Instant now);

  /** Returns whether there was such a reader. */
  boolean delete(String name, Signature by, Instant now);

  /**
   * A contact that is stored.
   *
   * @param hasChanged whether the progress of any flow may have changed
   * @param receipt present if the report was a part
   */
  record Recorded(boolean hasChanged, Optional<Receipt> receipt) {}

  /**
   * A fetch after a number of the feed.
   *
   * @param isContinued whether that is the number of the reader's cursor, so it is not sent back
   */
  record Contact(
      String name,
      TypeFilter filter,
      Optional<String> url,
      long fetched,
      boolean isContinued,
      Point anchor,
      ReaderReport report,
      Instant at) {}

  /**
   * A reader at a glance.
   *
   * @param lag the feed's events after its cursor, including those that its filter will pass over
   * @param oldestUnread when the first of them was committed
   */
  record Status(
      Reader reader, long lag, Optional<Instant> oldestUnread, List<BehindFlow> stalled) {}
}
