package dev.inorder.producer.relay;

import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.producer.continuity.LateCommit;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Leases committed events to relays, and takes their receipts. No other claim gets a leased event,
 * or a later one of its flow, until it is reported or the lease expires.
 */
public interface Dispatch extends AutoCloseable {
  /** Events of one flow in one claim. */
  int SHARE = Limits.CLAIM_EVENTS_PER_FLOW;

  /**
   * While so many events are in flight no more are handed out: they would only fill the topic, and
   * be sent again if nothing is heard of them.
   */
  int IN_FLIGHT_LIMIT = 10_000;

  /** A relay that lives asks more often than this. */
  Duration SILENCE = Duration.ofSeconds(30);

  /** Tells waiting relays that something was committed. */
  void committed();

  /**
   * Claims at most {@code most} events, within {@link Limits#CLAIM_BYTES}. Where there is nothing
   * to claim it waits up to {@code patience} until there may be, and then answers empty: whoever
   * asked may be gone by then, and must not hold a lease that nobody uses.
   */
  Claim claim(int most, Duration patience) throws InterruptedException;

  /** Keeps what a report says and ends its claim's lease. */
  ReportResult report(Report report);

  /** Ends the backoff of some flows, because events of them are to be sent again. */
  void sendAgain(Set<FlowId> flows);

  DeliveryStatus delivery(FlowId flow);

  /** Why the consumer failed when a relay last came to it, if it did. */
  Optional<String> failure();

  /** Since when no relay has asked for events, where that is long ago. */
  Optional<Instant> silentSince();

  /** Counts the flows that a quarantined event holds back. */
  int quarantinedFlows();

  /** Ends waiting claims with an empty result. */
  @Override
  void close();

  /**
   * Events that one relay may deliver now, and no other: each flow's in its order.
   *
   * @param lease how long the claim on their flows holds unless it is ended by a report before
   * @param goesOn whether asking again at once makes sense; not where the producer is stopping
   * @param late the latest event that was committed after events with higher positions
   */
  record Claim(
      String id,
      Duration lease,
      List<OutboxEntry> entries,
      boolean goesOn,
      Optional<LateCommit> late) {

    public Claim(String id, Duration lease, List<OutboxEntry> entries, boolean goesOn) {
      this(id, lease, entries, goesOn, Optional.empty());
    }
  }

  /**
   * A relay's receipts for a claim.
   *
   * @param claim the claim that the events were handed out by; nothing where they were sent without
   *     one
   * @param failure why the consumer failed, where it did
   */
  record Report(Optional<String> claim, List<Receipt> receipts, Optional<String> failure) {

    /** The consumer's failure after this report. Writing events to Kafka says nothing about it. */
    public Optional<String> failureAfter(Optional<String> before) {
      boolean isSilent =
          receipts.stream()
              .allMatch(each -> each instanceof Receipt.Sent || each instanceof Receipt.Deferred);
      return failure.isEmpty() && isSilent ? before : failure;
    }
  }

  /**
   * The result of a report. Its receipts are stored in any case.
   *
   * @param isStale whether its lease was over before, so that the events may be with another relay
   */
  record ReportResult(boolean isStale, Outbox.StoredReceipts kept) {}
}
