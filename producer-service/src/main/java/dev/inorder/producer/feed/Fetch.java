package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.producer.model.ReaderReport;
import dev.inorder.producer.model.TypeFilter;
import java.time.Duration;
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
    ReaderReport report) {
  /** About the memory of a text's objects, without its characters. */
  private static final int TEXT_BYTES = 100;

  Fetch waiting(Duration longest) {
    return new Fetch(caller, isFromNow, filter, cursor, flows, limit, longest, definitions, report);
  }

  /** An estimate of the memory that it takes. */
  int bytes() {
    var texts =
        Stream.of(
            Stream.of(cursor, filter.toString()),
            definitions.stream(),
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
   */
  record Caller(
      String name,
      String consumer,
      Optional<String> url,
      Optional<String> producer,
      Optional<SourceId> source) {}
}
