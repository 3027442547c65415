package dev.inorder.producer.inspect;

import dev.inorder.producer.continuity.Epoch;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.types.internal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** What an explanation says of the timeout of a flow's state. */
final class TimeoutExplanation {
  /** A timeout that is later than this is waiting for something. */
  private static final Duration OVERDUE = Duration.ofSeconds(2);

  private TimeoutExplanation() {}

  /**
   * A sentence, if the state has a timeout.
   *
   * @param now the database's time
   */
  static Optional<String> of(FlowSituation situation, Instant now, Epoch epoch) {
    var flow = situation.report().flow();
    return situation
        .timeout()
        .map(timeout ->
            "The timeout of state %s (%s after %s) %s"
                .formatted(
                    flow.standing().state(),
                    timeout.kind(),
                    Durations.format(timeout.after()),
                    flow.dueAt()
                        .map(due -> running(due, now, epoch))
                        .orElse(
                            "is not running: it has fired, or was added after the flow entered the state.")));
  }

  private static String running(Instant due, Instant now, Epoch epoch) {
    var at = due.truncatedTo(ChronoUnit.SECONDS);
    if (now.isBefore(due.plus(OVERDUE))) {
      return "is due in %s, at %s, unless the flow leaves the state first."
          .formatted(Durations.format(Duration.between(now, due)), at);
    }
    return "is overdue since %s. %s"
        .formatted(
            at,
            epoch.restored().isPresent()
                ? "A restored producer fires none until you run ./inorder resume."
                : "It waits for an open transaction that appended to the flow, for earlier timeouts, or for the backlog to shrink; see docs/develop/timeouts.md.");
  }
}
