package dev.inorder.consumer.subscription.definition;

import static java.util.Comparator.comparing;

import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a subscription has not handled.
 *
 * @param lag the number of events; those queued and those not yet queued are each counted up to
 *     {@link #COUNTED_UP_TO} per source
 * @param oldest when the oldest of them was applied
 * @param maxAttempts the most that any failing flow has had
 * @param missed the events that it did not get, which are not part of the lag
 * @param toReplay the part of the lag that a replay has yet to queue
 * @param arrived a counter of the wanted events, whose rise less that of the lag is what was
 *     handled
 */
public record Backlog(
    long lag,
    Optional<Instant> oldest,
    long failingFlows,
    long maxAttempts,
    Optional<Failure> lastFailure,
    long missed,
    long toReplay,
    long arrived) {

  public static final int COUNTED_UP_TO = 1_000_000;
  public static final Backlog NONE = of(0, Optional.empty());

  /**
   * A flow's next event, which has failed.
   *
   * @param firstAt when its first attempt failed, with any error
   */
  public record Failure(
      Optional<String> source,
      FlowId flow,
      long seq,
      long attempts,
      String error,
      Instant firstAt,
      Instant at,
      Instant retryAt) {

    /** The error without its stack trace. */
    public String summary() {
      return summary(error);
    }

    public static String summary(String error) {
      var lines = error.strip().lines();
      // In Python's own traceback, the exception is the last line that is not indented.
      return (error.startsWith("Traceback (")
              ? lines.filter(line -> !line.startsWith(" ")).reduce((earlier, later) -> later)
              : lines.findFirst())
          .orElse("");
    }
  }

  /** One flow's backlog, the last of its events that was handled or 0, and the states of all. */
  public record OfFlow(long handledSeq, List<EventStates> states, Backlog backlog) {}

  /** Events without failures. */
  public static Backlog of(long lag, Optional<Instant> oldest) {
    return new Backlog(lag, oldest, 0, 0, Optional.empty(), 0, 0, 0);
  }

  public Backlog plus(Backlog other) {
    return new Backlog(
        lag + other.lag,
        Stream.concat(oldest.stream(), other.oldest.stream()).min(Comparator.naturalOrder()),
        failingFlows + other.failingFlows,
        Math.max(maxAttempts, other.maxAttempts),
        Stream.concat(lastFailure.stream(), other.lastFailure.stream()).max(comparing(Failure::at)),
        missed + other.missed,
        toReplay + other.toReplay,
        arrived + other.arrived);
  }
}
