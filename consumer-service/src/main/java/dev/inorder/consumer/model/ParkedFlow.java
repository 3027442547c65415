package dev.inorder.consumer.model;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow whose events the cursor passes over.
 *
 * @param seq the first event to fetch
 * @param event the producer's event at that seq, if it was refused
 * @param tries the fetches by seq that did not move it
 */
public record ParkedFlow(
    FlowId flow,
    long seq,
    Optional<EventId> event,
    Reason reason,
    Instant since,
    long tries,
    Instant retryAt) {
  public static final Duration LONGEST_BACKOFF = Duration.ofSeconds(10);

  /** Why the flow's next event is not in the inbox. */
  public enum Reason implements Word {
    /** It has yet to be fetched. */
    MISSING,
    DAMAGED,
    DIVERGED,
    ID_CONFLICT,
    SEQUENCE_CONFLICT,
    INBOX_FULL
  }

  public static ParkedFlow at(
      FlowId flow, long seq, Optional<EventId> event, Reason reason, Instant now) {
    return new ParkedFlow(
        flow, seq, event, reason, now, 0, reason == Reason.MISSING ? now : now.plusSeconds(1));
  }

  /** The flow after a fetch by seq has ended at this point. */
  public ParkedFlow after(ParkedFlow earlier, Instant now) {
    if (seq != earlier.seq || reason != earlier.reason) {
      return this;
    }
    var backoff = Duration.ofSeconds(Math.min(earlier.tries + 1, LONGEST_BACKOFF.toSeconds()));
    return new ParkedFlow(
        flow, seq, event, reason, earlier.since, earlier.tries + 1, now.plus(backoff));
  }

  /** False while it is only catching up. */
  public boolean isStalled() {
    return reason != Reason.MISSING || tries > 0;
  }

  public boolean hasJustStalled() {
    return tries == (reason == Reason.MISSING ? 1 : 0);
  }

  /** The cause and the remedy, for people. */
  public String detail() {
    return switch (reason) {
      case MISSING ->
          isStalled()
              ? "The producer has later events but not this one. Run ./inorder check there."
              : "The event is being fetched.";
      case DAMAGED -> "The producer's row is damaged. Restore it there with ./inorder repair.";
      case DIVERGED ->
          "The history hash differs: the producer's row is damaged, or this inbox has other events before it. Run"
              + " ./inorder check at both services, then repair the row or acknowledge the flow here.";
      case ID_CONFLICT ->
          "This inbox has another event with the same event_id. Evict that event unless it is applied, or acknowledge the flow at the reader to keep it.";
      case SEQUENCE_CONFLICT ->
          "This inbox has another event at this seq. Evict that event unless it is applied, or acknowledge the flow at the reader to keep it.";
      case INBOX_FULL ->
          "Too many events wait to be applied. The flow continues when they are, so unblock it.";
    };
  }
}
