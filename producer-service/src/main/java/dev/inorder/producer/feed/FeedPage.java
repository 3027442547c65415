package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A part of the feed, or of some flows.
 *
 * @param cursor where the reader goes on
 * @param lag how many numbers of the feed follow that cursor
 * @param hasForgotten whether the producer may have lost the voids and acknowledgements that the
 *     reader has reported, so that it must report them again
 * @param erasures those of the types that the reader no longer reads
 * @param ends if the reader has asked for single flows, the last seq up to the cursor of each that
 *     was looked at
 * @param conflictTimes turns an event's commit time into the time by which a reader tells it from
 *     an older, deleted event with the same seq
 */
record FeedPage(
    String cursor,
    long lag,
    boolean hasForgotten,
    List<Definition> definitions,
    List<Entry> entries,
    List<Entry> erasures,
    Map<FlowId, Long> ends,
    Function<Instant, Optional<Instant>> conflictTimes) {
  static FeedPage empty(String cursor) {
    return new FeedPage(
        cursor, 0, false, List.of(), List.of(), List.of(), Map.of(), ignored -> Optional.empty());
  }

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
