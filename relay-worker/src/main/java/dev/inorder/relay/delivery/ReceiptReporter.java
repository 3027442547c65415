package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.Optional;

/** Sends delivery reports to the producer, and keeps a failed one for a retry. */
public final class ReceiptReporter {
  private final Outbox outbox;
  private final PeerBackoffs sides;
  private final Runnable onRejected;
  private Optional<Report> pending = Optional.empty();

  public ReceiptReporter(Outbox outbox, PeerBackoffs sides, Runnable onRejected) {
    this.outbox = outbox;
    this.sides = sides;
    this.onRejected = onRejected;
  }

  public boolean hasPending() {
    return pending.isPresent();
  }

  public void dropPending() {
    pending = Optional.empty();
  }

  /** Sends the pending report again, and returns the backoff. */
  public Duration retry() {
    return send(pending.orElseThrow());
  }

  /** Returns the backoff, which is zero on success. */
  public Duration send(Report report) {
    pending = Optional.of(report);
    try {
      var result = outbox.report(report);
      pending = Optional.empty();
      sides.answered(Peer.PRODUCER);
      sides.tell(new RelayEvent.Reported(report.receipts().size(), result));
      return Duration.ZERO;
    } catch (PeerFailed e) {
      if (e.kind() == PeerFailed.Kind.REFUSED) {
        // A retry would be rejected too and block all other events, for example if the report is
        // about another producer that shares the topic. The producer resends unreported events.
        pending = Optional.empty();
        onRejected.run();
      }
      return sides.failed(Peer.PRODUCER, e);
    }
  }
}
