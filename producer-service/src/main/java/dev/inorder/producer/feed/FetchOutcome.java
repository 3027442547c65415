package dev.inorder.producer.feed;

import dev.inorder.event.SourceId;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReportReceipt;
import java.util.Optional;

/** The response to a fetch, in the order of the checks. */
sealed interface FetchOutcome {
  /** The reader expects a producer of another name. */
  record AnotherProducer(String expected, String actual) implements FetchOutcome {}

  /** The reader has read from another database. */
  record AnotherSource(SourceId expected) implements FetchOutcome {}

  /** The name belongs to another consumer's database. */
  record AnotherConsumer(Reader known) implements FetchOutcome {}

  record TooManyReaders() implements FetchOutcome {}

  record Restored() implements FetchOutcome {}

  /**
   * A page.
   *
   * @param isRewound whether it begins before the cursor that was given
   * @param receipt present if the report was a part
   */
  record Served(Page page, boolean isRewound, Optional<ReportReceipt> receipt)
      implements FetchOutcome {}
}
