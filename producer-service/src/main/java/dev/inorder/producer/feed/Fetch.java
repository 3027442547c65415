package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.producer.continuity.FetchCaller;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.ReaderReport;
import dev.inorder.producer.model.TypeFilter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A reader's request for events.
 *
 * @param cursor empty before the first page
 * @param flows if there are any, their events after these seqs are fetched and the cursor stays
 * @param definitions the digests of the definitions that the reader has got
 * @param requestsAllTypes whether only its token limits the filter
 * @param allowed the types that its token permits
 * @param storedTypes the types that it has flows of. It sends them if the producer may not know of
 *     its dropped types, whose erasures it would then lack
 */
record Fetch(
    FetchCaller caller,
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

  /**
   * Every type that the reader has ever read, and so needs the erasures of. Its cursor and its
   * stored types count too, because its row may be older than they are.
   */
  TypeFilter pastTypes(Reader stored, Optional<TypeFilter> ofCursor) {
    var permitted = storedTypes.stream().filter(allowed::matches).toList();
    return ofCursor
        .map(stored.pastTypes()::union)
        .orElse(stored.pastTypes())
        .union(permitted.isEmpty() ? filter : filter.union(TypeFilter.of(permitted)));
  }

  /**
   * Whether it gets the events of a type. The built-in flow, whose name is empty, has no readers.
   */
  boolean reads(String type) {
    return !type.isEmpty() && filter.matches(type);
  }

  /** Whether it has dropped a type, and so gets only the erasures among its events. */
  boolean readsOnlyErasures(String type, TypeFilter pastTypes) {
    return !type.isEmpty() && pastTypes.matches(type) && !reads(type);
  }

  /** Whether it names stored types, and gets the erasures of all of them from now on. */
  boolean coversStoredTypes(TypeFilter pastTypes) {
    return !storedTypes.isEmpty() && hasStoredOnly(pastTypes);
  }

  /**
   * Whether the reader must reread the feed, because it wants types or erasures that its cursor has
   * passed over. Stored types count only if its token permits them all, because it would otherwise
   * send them again, and reread endlessly.
   */
  boolean isWiderThan(TypeFilter ofCursor, TypeFilter pastTypes) {
    return !ofCursor.covers(filter) || (coversStoredTypes(pastTypes) && !hasStoredOnly(ofCursor));
  }

  /**
   * The reader's row after this fetch.
   *
   * @param registered lists all flow types
   */
  Reader update(
      Reader stored,
      TypeFilter pastTypes,
      Reader.Progress progress,
      Supplier<List<String>> registered) {
    var past = stored.pastTypes().union(pastTypes);
    if (past.types().isEmpty() && !filter.types().isEmpty()) {
      // An empty filter means all types. A reader that stops reading all would otherwise also get
      // the erasures of types that are registered later.
      past =
          TypeFilter.of(Stream.concat(filter.types().stream(), registered.get().stream()).toList());
    }
    boolean isNarrowed = !hasStoredOnly(pastTypes) || (requestsAllTypes && !filter.covers(past));
    return new Reader(
        stored.name(),
        stored.consumer(),
        filter,
        caller.url(),
        stored.start(),
        progress,
        past,
        isNarrowed);
  }

  private boolean hasStoredOnly(TypeFilter types) {
    return storedTypes.stream().allMatch(types::matches);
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
}
