package dev.inorder.relay.delivery;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.inorder.event.Limits;
import dev.inorder.event.Word;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Inbox.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The producer's outbox, as far as a relay has to do with it. */
public interface Outbox {

  /**
   * Claims at most {@code most} events; where there are none, waits up to {@code patience} until
   * there may be, and then comes back empty all the same.
   *
   * @throws PeerFailed if no claim came; one that was made without our knowing ends by itself
   */
  Claim claim(int most, Duration patience);

  /**
   * Reports what became of events.
   *
   * @throws PeerFailed if it is not known to be kept; reporting again does no harm
   */
  ReportResult report(Report report);

  /**
   * Events to deliver, each flow's in its order, under one lease.
   *
   * @param lease how long no other relay gets any event of their flows
   * @param goesOn whether asking again at once makes sense; not where the producer is stopping
   */
  record Claim(String id, Duration lease, List<ClaimedEvent> events, boolean goesOn) {

    /** The part of the lease in which to deliver; the rest is for the report. */
    public Duration timeToDeliver() {
      return lease.multipliedBy(4).dividedBy(5);
    }

    /** Whether a limit ended the claim, so that more events are probably waiting. */
    boolean isFull(int requested) {
      return events.size() == requested
          || ClaimedEvent.totalBytes(events) >= Limits.CLAIM_BYTES
          || hasFullFlow();
    }

    private boolean hasFullFlow() {
      return events.size() >= Limits.CLAIM_EVENTS_PER_FLOW
          && events.stream()
              .collect(groupingBy(ClaimedEvent::flowId, counting()))
              .containsValue((long) Limits.CLAIM_EVENTS_PER_FLOW);
    }
  }

  /**
   * What the producer is told of a delivery.
   *
   * @param claim whose lease it ends; none where an event was sent by hand
   * @param failure why the consumer failed, where it did
   */
  record Report(Optional<String> claim, List<Receipt> receipts, Optional<String> failure) {

    /** The report of a delivery. */
    public static Report of(Optional<String> claim, Delivery delivery) {
      return new Report(claim, delivery.receipts(), delivery.failure().map(PeerFailed::getMessage));
    }
  }

  /** What the producer says of a report. Its receipts count in either case. */
  enum ReportResult implements Word {
    /** It came in time. */
    KEPT,

    /** The lease was over, and another relay may have had the events by then. */
    STALE_LEASE
  }
}
