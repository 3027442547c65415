package dev.inorder.producer.feed;

import dev.inorder.event.SourceId;
import dev.inorder.producer.reader.Reader;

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

  /** A page, and whether it begins before the cursor that was given. */
  record Served(Page page, boolean isRewound) implements FetchOutcome {}
}
