package dev.inorder.producer.feed;

import dev.inorder.event.SourceId;
import dev.inorder.producer.continuity.FetchVerdict;
import dev.inorder.producer.continuity.ReaderRow;
import dev.inorder.producer.model.ReportReceipt;
import java.util.Optional;

/** The response to a fetch, in the order of the checks. */
sealed interface FetchOutcome {
  /** The reader expects a producer of another name. */
  record AnotherProducer(String expected, String actual) implements FetchOutcome {}

  /** The reader has read from another database. */
  record AnotherSource(SourceId expected) implements FetchOutcome {}

  record TooManyReaders() implements FetchOutcome {}

  record Rejected(FetchVerdict.Rejection why) implements FetchOutcome {}

  /**
   * A page.
   *
   * @param isReread whether it begins before the cursor that was given
   * @param row the reader as it was stored before this fetch
   * @param receipt present if the report was one part of a larger one
   */
  record Served(
      FeedPage page,
      boolean isReread,
      ReaderRow row,
      Optional<ReportReceipt> receipt,
      boolean coversStoredTypes)
      implements FetchOutcome {}
}
