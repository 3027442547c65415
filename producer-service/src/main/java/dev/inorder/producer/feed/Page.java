package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A part of the feed, or of some flows.
 *
 * @param cursor where the reader goes on
 * @param lag how many numbers of the feed follow that cursor
 * @param hasForgotten whether the reader's voids and acknowledgements may be missing here
 * @param ends of a fetch by seq, the last seq up to the cursor of each flow that was looked at
 */
record Page(
    String cursor,
    long lag,
    boolean hasForgotten,
    List<Definition> definitions,
    List<Entry> entries,
    Map<FlowId, Long> ends) {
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
