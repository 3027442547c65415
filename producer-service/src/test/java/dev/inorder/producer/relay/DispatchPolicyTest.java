package dev.inorder.producer.relay;

import static dev.inorder.producer.Samples.step;
import static dev.inorder.producer.relay.DispatchTestBase.conflict;
import static dev.inorder.producer.relay.DispatchTestBase.deferred;
import static dev.inorder.producer.relay.DispatchTestBase.delivered;
import static dev.inorder.producer.relay.DispatchTestBase.returned;
import static dev.inorder.producer.relay.DispatchTestBase.sent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Digest;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.DispatchPolicy.Accepted;
import dev.inorder.producer.relay.DispatchPolicy.BackingOff;
import dev.inorder.producer.relay.DispatchPolicy.InFlight;
import dev.inorder.producer.relay.DispatchPolicy.Outcome;
import dev.inorder.producer.relay.DispatchPolicy.Ready;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.DispatchPolicy.Unchanged;
import dev.inorder.producer.relay.Leases.Leased;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongBinaryOperator;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DispatchPolicyTest {
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final DispatchPolicy SHORTEST = drawing((origin, ignored) -> origin);
  private static final DispatchPolicy LONGEST = drawing((ignored, bound) -> bound - 1);

  /** Three attempts, of which one failed and the last expired. */
  private static final RetryCounts BEFORE = new RetryCounts(3, 1, 1);

  private final MemoryOutbox outbox = new MemoryOutbox();
  private final OutboxEntry first = commit(1);
  private final OutboxEntry second = commit(2);

  @Test
  void aFullyAcceptedLeaseResetsTheRetries() {
    assertThat(endLease(delivered(first), delivered(second)))
        .isEqualTo(new Accepted(RetryCounts.NONE));
  }

  @Test
  void sentEventsAreInFlightForFiveMinutes() {
    assertThat(endLease(sent(first), delivered(second)))
        .isEqualTo(
            new InFlight(RetryCounts.NONE, NOW.plusSeconds(300), Set.of(first.eventId()), 2));
  }

  @Test
  void aReturnedEventOutranksASentOneAndEndsTheRowOfExpiries() {
    assertThat(endLease(sent(first), returned(second)))
        .isEqualTo(new Ready(new RetryCounts(4, 1, 0)));
  }

  @Test
  void aMissingReceiptCountsAsReturned() {
    assertThat(endLease(delivered(first))).isEqualTo(new Ready(RetryCounts.NONE));
  }

  @Test
  void aRejectionCountsNoFailure() {
    assertThat(endLease(conflict(first), returned(second)))
        .isEqualTo(new Ready(new RetryCounts(4, 1, 0)));
  }

  @Test
  void aDeferredEventOutranksAllOthers() {
    assertThat(endLease(returned(first), deferred(second)))
        .isEqualTo(new BackingOff(new RetryCounts(4, 2, 0), NOW.plusMillis(400)));
  }

  @Test
  void aReceiptWithAnotherDigestCountsAsDeferred() {
    assertThat(endLease(new Receipt.Delivered(first.eventId(), Digest.of("another body"))))
        .isEqualTo(new BackingOff(new RetryCounts(4, 2, 0), NOW.plusMillis(400)));
  }

  @Test
  void progressBeforeAFailureRestartsTheBackoff() {
    assertThat(endLease(delivered(first), deferred(second)))
        .isEqualTo(new BackingOff(new RetryCounts(0, 1, 0), NOW.plusMillis(200)));
  }

  @Test
  void aKafkaResultThatOvertookTheReportReplacesSent() {
    assertThat(
            decide(
                Optional.of("claim"),
                List.of(leased(first, DeliveryOutcome.DEFERRED)),
                sent(first)))
        .isEqualTo(new BackingOff(new RetryCounts(4, 2, 0), NOW.plusMillis(400)));
    assertThat(
            decide(
                Optional.of("claim"),
                List.of(leased(first, DeliveryOutcome.DELIVERED)),
                sent(first)))
        .isEqualTo(new Accepted(RetryCounts.NONE));
  }

  @Test
  void aKafkaReaderStartsABackoffOnlyForAnEventInFlight() {
    assertThat(decide(Optional.empty(), List.of(), deferred(first)))
        .isEqualTo(new BackingOff(new RetryCounts(3, 2, 1), NOW.plusMillis(400)));
    assertThat(decide(Optional.empty(), List.of(), deferred(second)))
        .isEqualTo(new Unchanged(BEFORE));
  }

  @Test
  void anAcceptanceWithoutALeaseOnlyResetsTheRetries() {
    assertThat(decide(Optional.empty(), List.of(), delivered(first)))
        .isEqualTo(new Unchanged(RetryCounts.NONE));
  }

  @Test
  void aDeferralInALateReportStartsNoBackoff() {
    assertThat(decide(Optional.of("late"), List.of(), deferred(first), conflict(second)))
        .isEqualTo(new Unchanged(BEFORE));
  }

  @Test
  void theSecondExpiryIsolatesAFlowAndTheThirdBacksItOff() {
    var once = LONGEST.afterExpiry(RetryCounts.NONE);
    var twice = LONGEST.afterExpiry(once.retries());

    assertThat(once).isEqualTo(new Ready(new RetryCounts(1, 0, 1)));
    assertThat(once.retries().queue()).isEqualTo(RetryCounts.Queue.ORDINARY);
    assertThat(twice).isEqualTo(new Ready(new RetryCounts(2, 0, 2)));
    assertThat(twice.retries().queue()).isEqualTo(RetryCounts.Queue.ALONE);
    assertThat(LONGEST.afterExpiry(twice.retries()))
        .isEqualTo(new BackingOff(new RetryCounts(3, 1, 3), NOW.plusMillis(200)));
  }

  @Test
  void aReleasedFlowIsReadyAndKeepsItsRetries() {
    assertThat(LONGEST.afterRelease(BEFORE)).isEqualTo(new Ready(BEFORE));
  }

  @ParameterizedTest
  @CsvSource({"0, 200", "1, 400", "7, 25600", "8, 30000", "64, 30000", "1000000, 30000"})
  void theBackoffDoublesUpToItsCapWithAJitterOfHalf(int failures, long millis) {
    var before = new RetryCounts(0, failures, 2);
    var after = new RetryCounts(1, failures + 1, 3);

    assertThat(LONGEST.afterExpiry(before))
        .isEqualTo(new BackingOff(after, NOW.plusMillis(millis)));
    assertThat(SHORTEST.afterExpiry(before))
        .isEqualTo(new BackingOff(after, NOW.plusMillis(millis / 2)));
  }

  private Outcome endLease(Receipt... receipts) {
    var leased = List.of(leased(first, DeliveryOutcome.SENT), leased(second, DeliveryOutcome.SENT));
    return decide(Optional.of("claim"), leased, receipts);
  }

  /** Only the first event counts as in flight. */
  private Outcome decide(Optional<String> claim, List<Leased> leased, Receipt... receipts) {
    var report = new Report(claim, List.of(receipts), Optional.empty());
    var flows = FlowReceipts.of(report, outbox.keep(report.receipts(), NOW), leased);
    assertThat(flows).containsOnlyKeys(first.flowId());
    return LONGEST.afterReport(BEFORE, flows.values().iterator().next(), entry -> entry.seq() == 1);
  }

  private OutboxEntry commit(int seq) {
    var event = step("A", seq);
    outbox.commit(event);
    return outbox.find(event.eventId()).orElseThrow();
  }

  private static Leased leased(OutboxEntry entry, DeliveryOutcome result) {
    return new Leased(entry.eventId(), entry.flowId(), entry.seq(), result);
  }

  private static DispatchPolicy drawing(LongBinaryOperator draw) {
    return new DispatchPolicy(
        NOW,
        new RandomGenerator() {
          @Override
          public long nextLong() {
            throw new AssertionError("the policy draws only within bounds");
          }

          @Override
          public long nextLong(long origin, long bound) {
            return draw.applyAsLong(origin, bound);
          }
        });
  }
}
