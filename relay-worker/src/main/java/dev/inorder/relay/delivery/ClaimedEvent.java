package dev.inorder.relay.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Mark;
import dev.inorder.event.RelayWord;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An event that this relay may deliver.
 *
 * @param digest what the consumer must echo
 * @param body the event as the producer wrote it, byte for byte
 * @param trace where its advance stands in a trace, if that is known
 * @param committedAt when the producer committed it, if that is known
 * @param conflictsBefore an older event at its seq is another one; empty if the mark says as much
 */
public record ClaimedEvent(
    EventId eventId,
    FlowId flowId,
    Digest digest,
    String body,
    Optional<TraceParent> trace,
    Optional<Instant> committedAt,
    Optional<Instant> conflictsBefore,
    Origin origin) {

  /** What the commit time is called on every transport. */
  public static final String COMMITTED_AT = "committed_at";

  public static final String CONFLICTS_BEFORE = "conflicts_before";

  /** The size of the body in UTF-8. */
  public int bytes() {
    return body.getBytes(UTF_8).length;
  }

  /** The size of all their bodies in UTF-8. */
  public static long totalBytes(List<ClaimedEvent> events) {
    return events.stream().mapToLong(ClaimedEvent::bytes).sum();
  }

  /** The same event, told to be from there. */
  public ClaimedEvent from(Origin other) {
    return new ClaimedEvent(
        eventId, flowId, digest, body, trace, committedAt, conflictsBefore, other);
  }

  /**
   * Where events are from: the producer says it, and the consumer is told.
   *
   * @param mark the latest place in the outbox among the events of a claim
   */
  public record Origin(Optional<SourceId> source, Optional<Mark> mark) {
    public static final Origin UNKNOWN = new Origin(Optional.empty(), Optional.empty());
  }

  /** What became of one claimed event. */
  public record Receipt(ClaimedEvent event, RelayWord result) {}
}
