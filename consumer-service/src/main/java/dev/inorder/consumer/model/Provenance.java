package dev.inorder.consumer.model;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The producer that a delivery names as its sender.
 *
 * @param source the producer's database
 * @param mark the latest place in its outbox among them
 * @param voided those that an operator voided after an earlier delivery
 * @param conflictTimes the member {@code conflicts_before} of those that have it
 */
public record Provenance(
    Optional<SourceId> source,
    Optional<Mark> mark,
    Map<Event, Signature> voided,
    Map<EventId, Instant> conflictTimes) {
  /** Of events whose sender says nothing of it. */
  public static final Provenance UNKNOWN =
      new Provenance(Optional.empty(), Optional.empty(), Map.of());

  public Provenance(Optional<SourceId> source, Optional<Mark> mark, Map<Event, Signature> voided) {
    this(source, mark, voided, Map.of());
  }

  /** The time before which an event with the same seq must be another one. */
  public Optional<Instant> conflictsBefore(EventId event, InboxEntry.EventContext context) {
    return Optional.ofNullable(conflictTimes.get(event))
        .or(() ->
            context
                .committedAt()
                .flatMap(at -> mark.flatMap(sent -> Mark.conflictsBefore(sent.epoch(), at))));
  }

  /** Events are not from where those of the inbox are from; the message says what is wrong. */
  public static final class UnknownSource extends RuntimeException {
    private static final long serialVersionUID = 1;

    public UnknownSource(String message) {
      super(message);
    }
  }
}
