package dev.inorder.producer.continuity;

import dev.inorder.producer.model.Reader;
import java.time.Instant;
import java.util.Optional;

/**
 * A reader as the producer has stored it, with what is known about the copy of its database that
 * this progress belongs to.
 *
 * @param instance empty if the reader has not told the copies of its database apart
 * @param since when this copy first fetched
 * @param bookmark the text that this copy last sent; empty if there is no instance
 * @param comparedAt when the producer noticed the restore that {@code wasAhead} is about
 * @param wasAhead whether this copy has events that the producer lost in that restore
 */
public record ReaderRow(
    Reader reader,
    Optional<ReaderInstance> instance,
    Instant since,
    Optional<String> bookmark,
    Optional<Instant> comparedAt,
    boolean wasAhead) {
  public String name() {
    return reader.name();
  }

  public Instant seenAt() {
    return reader.progress().seenAt();
  }

  /** Whether both copies have fetched since the later one appeared, which no restore explains. */
  public boolean overlaps(ReaderRow other) {
    return !seenAt().isBefore(other.since) && !other.seenAt().isBefore(since);
  }

  /** Empty unless the producer is restored, and the reader has fetched since. */
  public Optional<Boolean> isAhead(Epoch epoch) {
    return comparedAt
        .filter(ignored -> epoch.restored().map(Epoch.Restored::since).equals(comparedAt))
        .map(ignored -> wasAhead);
  }

  boolean isOf(ReaderInstance caller) {
    return instance.filter(own -> own.id().equals(caller.id())).isPresent();
  }

  /** Whether the row also has the database's current location and host. */
  boolean isUpToDate(ReaderInstance caller) {
    return instance.equals(Optional.of(caller));
  }
}
