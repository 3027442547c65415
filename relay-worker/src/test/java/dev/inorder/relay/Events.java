package dev.inorder.relay;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.Payload;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Claimed events to test with. */
public final class Events {
  private Events() {}

  /** The first {@code n} steps of flow A, as the producer would have written them. */
  public static List<ClaimedEvent> claimed(int n) {
    return IntStream.rangeClosed(1, n).mapToObj(seq -> step("A", seq)).toList();
  }

  public static ClaimedEvent withTimes(
      ClaimedEvent event, Optional<Instant> committedAt, Optional<Instant> conflictsBefore) {
    return new ClaimedEvent(
        event.eventId(),
        event.flowId(),
        event.digest(),
        event.body(),
        event.trace(),
        committedAt,
        conflictsBefore,
        event.origin());
  }

  /** The first steps of {@code n} flows, F1, F2 and so on. */
  public static List<ClaimedEvent> ofFlows(int n) {
    return IntStream.rangeClosed(1, n).mapToObj(flow -> step("F" + flow + "-", 1)).toList();
  }

  /** The first events of {@code n} flows, with opaque bodies of 256 KiB in two-byte characters. */
  public static List<ClaimedEvent> large(int n) {
    var body = "é".repeat(128 * 1024);
    return ofFlows(n).stream()
        .map(small ->
            new ClaimedEvent(
                small.eventId(),
                small.flowId(),
                small.digest(),
                body,
                small.trace(),
                small.committedAt(),
                Optional.empty(),
                small.origin()))
        .toList();
  }

  /** A step of a flow; its id is that of the flow and its number. */
  public static ClaimedEvent step(String flow, long seq) {
    var event =
        new Event(
            new EventId(flow + seq),
            new FlowId(flow),
            seq,
            new Kind("reserved"),
            1,
            Payload.of("amount", 3));
    return new ClaimedEvent(
        event.eventId(),
        event.flowId(),
        event.digest(),
        event.body(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Origin.UNKNOWN);
  }
}
