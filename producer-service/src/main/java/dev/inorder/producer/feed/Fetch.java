package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.producer.model.Epoch;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.Reader.TypeFilter;
import dev.inorder.producer.model.ReaderInstance;
import dev.inorder.producer.model.ReaderReport;
import dev.inorder.producer.model.ReaderReport.ReportReceipt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A reader's request for events.
 *
 * @param cursor empty before the first page
 * @param flows if there are any, their events after these seqs are fetched and the cursor stays
 * @param definitions the digests of the definitions that the reader has got
 * @param requestsAllTypes whether only its token limits the filter
 * @param allowed the types that its token permits
 * @param storedTypes the types that it has flows of, if it may lack some of their erasures
 */
record Fetch(
    Caller caller,
    boolean isFromNow,
    TypeFilter filter,
    String cursor,
    SequencedMap<FlowId, Long> flows,
    int limit,
    Duration longestWait,
    Set<String> definitions,
    ReaderReport report,
    boolean requestsAllTypes,
    TypeFilter allowed,
    List<String> storedTypes) {
  /** About the memory of a text's objects, without its characters. */
  private static final int TEXT_BYTES = 100;

  Fetch waiting(Duration longest) {
    return new Fetch(
        caller,
        isFromNow,
        filter,
        cursor,
        flows,
        limit,
        longest,
        definitions,
        report,
        requestsAllTypes,
        allowed,
        storedTypes);
  }

  /** The types of the filter, and the stored ones that the token permits. */
  TypeFilter knownTypes() {
    var permitted = storedTypes.stream().filter(allowed::matches).toList();
    return permitted.isEmpty() ? filter : filter.union(TypeFilter.of(permitted));
  }

  /** An estimate of the memory that it takes. */
  int bytes() {
    var texts =
        Stream.of(
            Stream.of(cursor, filter.toString()),
            definitions.stream(),
            storedTypes.stream(),
            flows.keySet().stream().map(FlowId::value),
            report.texts());
    return texts.flatMap(each -> each).mapToInt(text -> TEXT_BYTES + 2 * text.length()).sum();
  }

  /**
   * Who fetches, and from whom.
   *
   * @param consumer the identity of the reader's database
   * @param url where its consumer listens
   * @param producer the name that it expects here
   * @param source the ID that it expects here
   * @param bookmark a text to store for it
   * @param mayPredateRestore whether it has yet to hear of a restore, so that this may be a delayed
   *     fetch from before
   */
  record Caller(
      String name,
      String consumer,
      Optional<String> url,
      Optional<String> producer,
      Optional<SourceId> source,
      Optional<ReaderInstance> instance,
      Optional<String> bookmark,
      boolean mayPredateRestore) {}

  /** The response to a fetch, in the order of the checks. */
  sealed interface FetchOutcome {
    /** The reader expects a producer of another name. */
    record AnotherProducer(String expected, String actual) implements FetchOutcome {}

    /** The reader has read from another database. */
    record AnotherSource(SourceId expected) implements FetchOutcome {}

    /** The name belongs to another consumer's database. */
    record AnotherConsumer(Reader known) implements FetchOutcome {}

    record TooManyReaders() implements FetchOutcome {}

    record TooManyCopies() implements FetchOutcome {}

    record Restored() implements FetchOutcome {}

    /**
     * A page.
     *
     * @param isRewound whether it begins before the cursor that was given
     * @param bookmark the one that was stored before this fetch; empty for a reader of release 0.3
     * @param receipt present if the report was a part
     * @param coversStoredTypes whether the request had stored types, and now gets all their
     *     erasures
     */
    record Served(
        Page page,
        boolean isRewound,
        Optional<String> bookmark,
        Optional<ReportReceipt> receipt,
        boolean coversStoredTypes)
        implements FetchOutcome {}
  }

  /**
   * A part of the feed, or of some flows.
   *
   * @param cursor where the reader goes on
   * @param lag how many numbers of the feed follow that cursor
   * @param hasForgotten whether the reader's voids and acknowledgements may be missing here
   * @param erasures those of the types that the reader no longer reads
   * @param ends of a fetch by seq, the last seq up to the cursor of each flow that was looked at
   * @param epochs all of them, the latest first; empty if the producer has never resumed
   */
  record Page(
      String cursor,
      long lag,
      boolean hasForgotten,
      List<Definition> definitions,
      List<Entry> entries,
      List<Entry> erasures,
      Map<FlowId, Long> ends,
      List<Epoch> epochs) {
    record Definition(String type, String digest, String json) {}

    /**
     * An event with what travels beside it.
     *
     * @param body empty if the row is damaged
     * @param history the flow's history digest after this event
     */
    record Entry(
        FlowId flow,
        long seq,
        Optional<String> body,
        Optional<String> history,
        Optional<Instant> committedAt,
        Optional<TraceParent> trace) {}
  }
}
