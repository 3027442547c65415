package dev.inorder.producer.continuity;

import dev.inorder.producer.model.Reader;

/** Whether a fetch may be served, in the order of the checks. */
public sealed interface FetchVerdict {
  sealed interface Rejection extends FetchVerdict {}

  /** The reader's name belongs to another consumer's database. */
  record AnotherConsumer(Reader known) implements Rejection {}

  record TooManyCopies(int limit) implements Rejection {}

  /** The producer was restored, and serves nobody until it has resumed. */
  record Restored() implements Rejection {}

  /**
   * The reader gets the events after a number.
   *
   * @param isContinued whether that is the number of its cursor
   * @param isSentBack whether its cursor has passed events that the feed no longer has
   */
  record Admitted(ReaderRow row, long after, boolean isContinued, boolean isSentBack)
      implements FetchVerdict {}
}
