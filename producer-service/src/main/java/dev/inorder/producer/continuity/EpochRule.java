package dev.inorder.producer.continuity;

import static java.util.Comparator.comparingLong;

import dev.inorder.event.Mark;
import dev.inorder.producer.model.OutboxEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Works out what is sent beside an event, so that its consumer can notice a restore.
 *
 * <p>A restored producer may give a new event a seq that a lost one had. If the consumer has
 * deleted the lost one, it cannot compare the two, and would drop the new one as a duplicate. So
 * the event carries a time: a deleted event at its seq that was committed before that time is a
 * conflict.
 *
 * @param current the number of the epoch that the consumer is told
 * @param epochs all of them, the latest first
 */
public record EpochRule(long current, List<Epoch> epochs) {
  /** A commit time is taken before the flow is locked, so a later seq can be slightly older. */
  private static final Duration DISORDER = Duration.ofSeconds(1);

  /** The time for a reader. It is empty if the event cannot have reused a seq. */
  Optional<Instant> conflictsBefore(Instant committedAt) {
    return epochOfNew(committedAt)
        .flatMap(epoch ->
            afterUnnoticedRestore(epoch, committedAt)
                .or(() -> Optional.of(start(epoch)).filter(ignored -> epoch.followsResume())));
  }

  /**
   * The time for a relay. A producer that was restored unnoticed can deliver new events that
   * replace the consumer's high-water mark before it has checked that mark. The restore then never
   * shows, so a time applies to the events of every epoch.
   *
   * <p>The result is empty if the consumer can derive that time from the epoch's number, which
   * spares most events a timestamp on the wire.
   */
  public Optional<Instant> conflictsBefore(OutboxEntry event) {
    return event
        .times()
        .committedAt()
        .flatMap(at ->
            Optional.of(atRelay(at))
                .filter(time -> !Mark.conflictsBefore(current, at).equals(Optional.of(time))));
  }

  /** The high-water mark that a relay delivers with some events; empty if there are none. */
  public Optional<Mark> markOf(List<OutboxEntry> events, Optional<LateCommit> late) {
    return events.stream()
        .max(comparingLong(OutboxEntry::position))
        .map(last ->
            late.filter(commit -> commit.position() > last.position())
                .map(commit -> new Mark(current, commit.position(), commit.event()))
                .orElseGet(() -> new Mark(current, last.position(), last.eventId())));
  }

  /**
   * The conflict time that a relay sends. A recovered event is a true duplicate, so it gets the
   * time 0, and never conflicts with a deleted event.
   */
  Instant atRelay(Instant committedAt) {
    return epochOfNew(committedAt)
        .flatMap(epoch ->
            afterUnnoticedRestore(epoch, committedAt)
                .or(() -> Mark.conflictsBefore(epoch.number(), committedAt)))
        .orElse(Instant.EPOCH);
  }

  /** The epoch in which an event was committed; empty if it is a lost one that was recovered. */
  private Optional<Epoch> epochOfNew(Instant committedAt) {
    return epochs.stream()
        .filter(epoch -> epoch.number() <= committedAt.getEpochSecond())
        .findFirst()
        .filter(epoch ->
            epoch.restored().stream()
                .noneMatch(each -> committedAt.isAfter(each.recommitsAfter())));
  }

  /**
   * A restore that only a consumer revealed may have happened at any time in the epoch. So every
   * clearly older event at the same seq counts as another one.
   */
  private static Optional<Instant> afterUnnoticedRestore(Epoch epoch, Instant committedAt) {
    return epoch
        .restored()
        .filter(Epoch.Restored::wasUnnoticed)
        .map(ignored -> Collections.max(List.of(start(epoch), committedAt.minus(DISORDER))));
  }

  private static Instant start(Epoch epoch) {
    return Instant.ofEpochSecond(epoch.number());
  }
}
