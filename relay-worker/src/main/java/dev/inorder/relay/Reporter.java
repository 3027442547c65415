package dev.inorder.relay;

import dev.inorder.relay.RelayEvent.Side;
import java.time.Duration;
import java.util.Optional;

/** Sends delivery reports to the producer, and keeps a failed one for a retry. */
final class Reporter {
  private final Outbox outbox;
  private final Sides sides;
  private final Runnable onRejected;
  private Optional<Report> pending = Optional.empty();

  Reporter(Outbox outbox, Sides sides, Runnable onRejected) {
    this.outbox = outbox;
    this.sides = sides;
    this.onRejected = onRejected;
  }

  boolean hasPending() {
    return pending.isPresent();
  }

  void dropPending() {
    pending = Optional.empty();
  }

  /** Sends the pending report again, and returns the backoff. */
  Duration retry() {
    return send(pending.orElseThrow());
  }

  /** Returns the backoff, which is zero on success. */
  Duration send(Report report) {
    pending = Optional.of(report);
    try {
      var result = outbox.report(report);
      pending = Optional.empty();
      sides.answered(Side.PRODUCER);
      sides.tell(new RelayEvent.Reported(report.receipts().size(), result));
      return Duration.ZERO;
    } catch (OtherSideFailed e) {
      if (e.kind() == OtherSideFailed.Kind.REFUSED) {
        // A retry would be rejected too and block all other events, for example if the report is
        // about another producer that shares the topic. The producer resends unreported events.
        pending = Optional.empty();
        onRejected.run();
      }
      return sides.failed(Side.PRODUCER, e);
    }
  }
}
