package dev.inorder.flowtypes.retention;

import dev.inorder.flowtypes.retention.DeletionLoop.Next;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Walks over the old events again and again, one transaction per step. */
final class RetentionRounds implements DeletionLoop.Work {
  private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(10);

  private final DeletionStore deletions;
  private final Duration period;
  private final InstantSource clock;
  private final Deleting.Listener listener;
  private volatile Optional<Instant> oldestHeld = Optional.empty();
  private Optional<Instant> heldInRound = Optional.empty();
  private Optional<Place> place = Optional.empty();
  private Throttle throttle;
  private long roundStart;

  RetentionRounds(
      DeletionStore deletions, Duration period, InstantSource clock, Deleting.Listener listener) {
    this.deletions = deletions;
    this.period = period;
    this.clock = clock;
    this.listener = listener;
    this.throttle = new Throttle(period, System.nanoTime());
  }

  /** When the oldest event that the latest round found held should have been deleted. */
  Optional<Instant> heldSince() {
    return oldestHeld.map(at -> at.plus(period));
  }

  @Override
  public Next step() {
    long start = System.nanoTime();
    if (place.isEmpty()) {
      roundStart = start;
      heldInRound = Optional.empty();
      throttle = new Throttle(period, start);
    }
    var window = deletions.delete(place.orElse(Place.START), clock.instant().minus(period));
    listener.deleted(window.deleted());
    heldInRound =
        Stream.concat(heldInRound.stream(), window.held().keySet().stream().map(StoredStep::at))
            .min(Comparator.naturalOrder());
    place = window.next();
    if (place.isEmpty() || heldInRound.isPresent()) {
      oldestHeld = heldInRound;
    }
    var rest = Throttle.rest(start, throttle.after(window, System.nanoTime()));
    long interval = Math.min(period.toMillis() / 2, LONGEST_INTERVAL.toMillis());
    var left = Duration.ofMillis(interval).minusNanos(System.nanoTime() - roundStart).minus(rest);
    return new Next(
        rest,
        place.isPresent() ? Duration.ZERO : Collections.max(List.of(left, Duration.ofMillis(1))));
  }
}
