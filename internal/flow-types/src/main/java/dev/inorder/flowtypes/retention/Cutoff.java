package dev.inorder.flowtypes.retention;

import dev.inorder.kit.service.Elapsed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Decides which events have outlived the retention period. An event that is dated in the future is
 * at least as old as any that was stored after it, so it gets the time of the next ordinary one.
 */
public record Cutoff(Instant now, Duration period) {
  boolean isOld(StoredStep step) {
    return step.at().isBefore(now.minus(period));
  }

  boolean isInFuture(StoredStep step) {
    return Elapsed.isInFuture(step.at(), now);
  }

  /**
   * Consecutive events of a list, with the times by which they are judged.
   *
   * @param firstAfter finds the list's first row after a key, and returns its last event
   */
  List<StoredStep> corrected(
      List<StoredStep> steps, LongFunction<Optional<StoredStep>> firstAfter) {
    var last = steps.stream().filter(this::isInFuture).mapToLong(StoredStep::position).max();
    if (last.isEmpty()) {
      return steps;
    }
    var followsAll = ordinaryAfter(last.getAsLong());
    List<StoredStep> known = new ArrayList<>(steps);
    if (steps.stream().noneMatch(followsAll)) {
      next(steps.getLast().key(), followsAll, firstAfter).ifPresent(known::add);
    }
    return steps.stream().map(step -> isInFuture(step) ? redated(step, known) : step).toList();
  }

  private StoredStep redated(StoredStep step, List<StoredStep> known) {
    return step.withTime(
        known.stream().filter(ordinaryAfter(step.position())).findFirst().orElse(step).at());
  }

  /** Archived flows are not listed in the order of their commits, so only the position tells. */
  private Predicate<StoredStep> ordinaryAfter(long position) {
    return step -> !isInFuture(step) && step.position() > position;
  }

  /**
   * The run of future events may be long, so the distance doubles until it is past that run, and
   * then halves.
   */
  private static Optional<StoredStep> next(
      long after, Predicate<StoredStep> wanted, LongFunction<Optional<StoredStep>> firstAfter) {
    Optional<StoredStep> found = Optional.empty();
    boolean isGrowing = true;
    long key = after;
    for (long distance = 1; distance > 0; distance = isGrowing ? distance * 2 : distance / 2) {
      var next = firstAfter.apply(key + distance - 1);
      if (next.filter(wanted.negate()).isPresent()) {
        key += distance;
      } else {
        found = next.isPresent() ? next : found;
        isGrowing = false;
      }
    }
    // The last step may have landed on the run's last event.
    var next = firstAfter.apply(key).filter(wanted);
    return next.isPresent() ? next : found;
  }
}
