package dev.inorder.producer.relay;

import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.producer.model.OutboxEntry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Events that one relay may deliver now, and no other: each flow's in its order.
 *
 * @param lease how long the claim on their flows holds unless it is ended by a report before
 * @param goesOn whether asking again at once makes sense; not where the producer is stopping
 * @param late the latest high-water mark of an event that was committed out of position order
 */
public record Claim(
    String id, Duration lease, List<OutboxEntry> entries, boolean goesOn, Optional<LateMark> late) {
  /** A position above all that were taken when the event was first seen. */
  public record LateMark(long position, EventId event) {}

  public Claim(String id, Duration lease, List<OutboxEntry> entries, boolean goesOn) {
    this(id, lease, entries, goesOn, Optional.empty());
  }

  /** The high-water mark that is sent with the entries; nothing if there are none. */
  public Optional<Mark> mark(long epoch) {
    return entries.stream()
        .max(Comparator.comparingLong(OutboxEntry::position))
        .map(last ->
            late.filter(mark -> mark.position > last.position())
                .map(mark -> new Mark(epoch, mark.position, mark.event))
                .orElseGet(() -> new Mark(epoch, last.position(), last.eventId())));
  }
}
