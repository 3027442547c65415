package dev.inorder.consumer.continuity;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * What a sender says about where some events are from.
 *
 * @param source the producer's database
 * @param mark the producer's epoch, and the latest position in its outbox among the events
 * @param voided the events that an operator voided after an earlier delivery
 * @param conflictTimes for some events, a time that tells them from older events with the same seq
 */
public record Provenance(
    Optional<SourceId> source,
    Optional<Mark> mark,
    Map<Event, Signature> voided,
    Map<EventId, Instant> conflictTimes) {
  /** For events whose sender says nothing about them. */
  public static final Provenance UNKNOWN = ofPage(Map.of(), Map.of());

  /** An event with this conflict time conflicts with a deleted one, whatever the clocks said. */
  public static final Instant ALWAYS = Instant.ofEpochMilli(Long.MAX_VALUE);

  /** For a page of the feed, whose source and cursor are checked before its events. */
  public static Provenance ofPage(
      Map<Event, Signature> voided, Map<EventId, Instant> conflictTimes) {
    return new Provenance(Optional.empty(), Optional.empty(), voided, conflictTimes);
  }

  /**
   * A deleted event at the same seq that was committed before this time is a different event. If
   * none was sent, it follows from the epoch's number, which is the second in which the epoch
   * began.
   */
  Optional<Instant> conflictsBefore(EventId event, EventContext context) {
    return Optional.ofNullable(conflictTimes.get(event))
        .or(() ->
            context
                .committedAt()
                .flatMap(at -> mark.flatMap(sent -> Mark.conflictsBefore(sent.epoch(), at))));
  }
}
