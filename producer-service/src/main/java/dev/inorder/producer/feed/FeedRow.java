package dev.inorder.producer.feed;

import dev.inorder.event.Base;
import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.Digest;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.StoredBody;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * An event's row as it is stored, since any column may be damaged.
 *
 * @param body absent if it is too large to read before it is known to fit into the page
 * @param type an empty text for the built-in flow; absent if the row names no flow
 */
public record FeedRow(
    long position,
    String event,
    String flow,
    long seq,
    long bytes,
    Optional<String> body,
    Optional<String> history,
    Optional<Instant> committedAt,
    Optional<String> trace,
    Optional<String> type) {
  /**
   * What a reader gets for this row, which must name a flow.
   *
   * @param voids by the digest of the event's body
   */
  FeedPage.Entry entry(String text, Map<String, Signature> voids) {
    var id = new FlowId(flow);
    var intact =
        EventId.parse(event)
            .filter(eventId -> new Framed(eventId, id, seq, text).isFramed())
            .map(eventId ->
                DeliveredEvent.write(
                    text,
                    // A void of a base gives up the deleted events, which one consumer must not
                    // decide for others.
                    voids.isEmpty() || Base.isId(eventId)
                        ? Optional.empty()
                        : Optional.ofNullable(voids.get(Digest.of(text).value()))));
    return new FeedPage.Entry(
        id,
        intact.isPresent() ? seq : lowestSeq(text),
        intact,
        history,
        committedAt,
        trace.flatMap(TraceParent::parse));
  }

  /**
   * The seq of a damaged row, whose column or body may be wrong. A reader from now treats all
   * events before the first seq that it sees as unwanted, so a seq that is too high would lose
   * some.
   */
  long lowestSeq(String text) {
    return Math.min(seq, StoredBody.parse(text).map(Event::seq).orElse(seq));
  }

  private record Framed(EventId eventId, FlowId flowId, long seq, String body)
      implements StoredBody {}
}
