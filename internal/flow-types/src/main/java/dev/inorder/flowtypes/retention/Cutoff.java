package dev.inorder.flowtypes.retention;

import dev.inorder.flowtypes.retention.Cut.StoredStep;
import dev.inorder.kit.service.SteadyClock.Elapsed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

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
    if (steps.stream().noneMatch(this::isInFuture)) {
      return steps;
    }
    var later =
        isInFuture(steps.getLast())
            ? nextOrdinary(steps.getLast().key(), firstAfter)
            : Optional.<StoredStep>empty();
    List<StoredStep> corrected = new ArrayList<>();
    for (var step : steps.reversed()) {
      // Of a row with a whole flow, only the last event is later than the rows before it.
      boolean endsRow = corrected.isEmpty() || corrected.getLast().key() != step.key();
      later = endsRow && !isInFuture(step) ? Optional.of(step) : later;
      corrected.add(isInFuture(step) ? step.withTime(later.orElse(step).at()) : step);
    }
    return corrected.reversed();
  }

  /**
   * The run of future events may be long, so the distance doubles until it is past that run, and
   * then halves.
   */
  private Optional<StoredStep> nextOrdinary(
      long after, LongFunction<Optional<StoredStep>> firstAfter) {
    Optional<StoredStep> found = Optional.empty();
    boolean isGrowing = true;
    long key = after;
    for (long distance = 1; distance > 0; distance = isGrowing ? distance * 2 : distance / 2) {
      var next = firstAfter.apply(key + distance - 1);
      if (next.filter(this::isInFuture).isPresent()) {
        key += distance;
      } else {
        found = next.isPresent() ? next : found;
        isGrowing = false;
      }
    }
    // The last step may have landed on the run's last event.
    var next = firstAfter.apply(key);
    return next.filter(step -> !isInFuture(step)).isPresent() ? next : found;
  }
}
