package dev.inorder.event;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A place in a producer's outbox and the event that is there. Whoever keeps the latest mark that
 * came with an event can tell later whether the outbox still is the one that the event came from.
 *
 * @param epoch counted up each time that the producer goes on after a restore
 * @param position of the event in the outbox of that epoch
 */
public record Mark(long epoch, long position, EventId event) implements Comparable<Mark> {
  /** How it may be spelled, in words for the sender. */
  public static final String RULE = "must have the form epoch.position.event_id";

  private static final Pattern TEXT =
      Pattern.compile("([1-9]\\d{0,11})\\.([1-9]\\d{0,17})\\.(.+)", Pattern.DOTALL);

  /** A deleted event's time may come from another clock, or precede a wait for its flow's lock. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  private static final Comparator<Mark> ORDER =
      Comparator.comparingLong(Mark::epoch).thenComparingLong(Mark::position);

  /** The mark spelled so, or nothing where none can be spelled so. */
  public static Optional<Mark> parse(String text) {
    var parts = TEXT.matcher(text);
    return parts.matches()
        ? EventId.parse(parts.group(3))
            .map(event ->
                new Mark(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)), event))
        : Optional.empty();
  }

  /**
   * Returns the time before which a deleted event cannot be the same as a new one of an epoch. It
   * is empty if the event is older than the epoch, whose number is the second in which it began.
   * The epoch's own older events conflict too, because it may contain an unnoticed rollback.
   */
  public static Optional<Instant> conflictsBefore(long epoch, Instant committedAt) {
    return Optional.of(Instant.ofEpochSecond(epoch))
        .filter(start -> !start.isAfter(committedAt))
        .map(start -> Collections.max(List.of(start, committedAt.minus(CLOCK_MARGIN))));
  }

  /** The mark percent-encoded for a query value. */
  public String encoded() {
    return PercentEncoding.encode(toString());
  }

  /** The later one is greater, whatever its event. */
  @Override
  public int compareTo(Mark other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return epoch + "." + position + "." + event;
  }
}
