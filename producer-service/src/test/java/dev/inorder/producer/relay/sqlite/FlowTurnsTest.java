package dev.inorder.producer.relay.sqlite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.DeliveryOutcome;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.DispatchPolicy;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.Leases.Leased;
import dev.inorder.producer.relay.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FlowTurnsTest {
  private static final FlowId A = new FlowId("A");
  private static final FlowId B = new FlowId("B");
  private static final EventId EVENT = new EventId("of-A");
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
  private static final Instant LATER = NOW.plusSeconds(10);

  private final FlowTurns turns = new FlowTurns();
  private final Random random = new Random(1);

  @Test
  void aFlowThatNothingIsKnownOfIsFree() {
    assertThat(turns.isFree(A)).isTrue();
    assertThat(turns.hasMore(A)).isFalse();
    assertThat(turns.nextReady(RetryCounts.Queue.ORDINARY)).isEmpty();
    assertThat(turns.next()).isEmpty();
  }

  @Test
  void aLeasedFlowIsNotFreeUntilItsClaimEnds() {
    lease("claim", A);
    assertThat(turns.isFree(A)).isFalse();
    assertThat(turns.next()).contains(LATER);
    report("claim", DeliveryOutcome.DELIVERED, NOW);
    assertThat(turns.isFree(A)).isTrue();
    assertThat(turns.next()).isEmpty();
  }

  @Test
  void aClaimEndsOnce() {
    lease("claim", A);
    assertThat(turns.leases.end("claim")).extracting(Leased::event).containsExactly(EVENT);
    assertThat(turns.leases.end("claim")).isEmpty();
    assertThat(turns.leases.end("unknown")).isEmpty();
  }

  @Test
  void aLeaseThatIsOverGivesItsFlowsBack() {
    lease("claim", A);
    lease("claim", B);
    passTo(LATER.minusMillis(1));
    assertThat(turns.nextReady(RetryCounts.Queue.ORDINARY)).isEmpty();
    passTo(LATER);
    assertThat(ready()).containsExactlyInAnyOrder(A, B);
    assertThat(turns.leases.end("claim")).isEmpty();
  }

  @Test
  void aDeliveredFlowThatWasPassedOverMeanwhileIsReady() {
    lease("claim", A);
    turns.passOver(A);
    assertThat(turns.hasMore(A)).isTrue();
    report("claim", DeliveryOutcome.DELIVERED, NOW);
    assertThat(ready()).containsExactly(A);
  }

  @Test
  void aReturnedFlowIsReadyAtOnce() {
    lease("claim", A);
    report("claim", DeliveryOutcome.RETURNED, NOW);
    assertThat(turns.isFree(A)).isFalse();
    assertThat(ready()).containsExactly(A);
    assertThat(turns.isFree(A)).isTrue();
  }

  @Test
  void theFlowThatIsReadyForLongestComesFirst() {
    for (var flow : List.of(B, A)) {
      lease("claim of " + flow, flow);
      report("claim of " + flow, DeliveryOutcome.RETURNED, NOW);
    }
    assertThat(ready()).containsExactly(B, A);
  }

  @Test
  void aDeferredFlowWaitsLongerWithEachFailureInARow() {
    var now = NOW;
    var waits = new ArrayList<Duration>();
    for (int i = 0; i < 12; i++) {
      now = deferAndWait(now, waits);
    }
    for (int i = 0; i < 12; i++) {
      long full = Math.min(200L << Math.min(i, 8), 30_000);
      assertThat(waits.get(i)).isBetween(Duration.ofMillis(full / 2), Duration.ofMillis(full));
    }
  }

  @Test
  void aDeliveryEndsTheRowOfFailures() {
    var waits = new ArrayList<Duration>();
    var now = NOW;
    for (int i = 0; i < 6; i++) {
      now = deferAndWait(now, waits);
    }
    turns.leases.add("claim", now.plusSeconds(10), new Leased(EVENT, A, 1, DeliveryOutcome.SENT));
    report("claim", DeliveryOutcome.DELIVERED, now);
    deferAndWait(now, waits);
    assertThat(waits.getLast()).isLessThanOrEqualTo(Duration.ofMillis(200));
  }

  @Test
  void aWaitingFlowIsNeitherFreeNorReady() {
    lease("claim", A);
    report("claim", DeliveryOutcome.DEFERRED, NOW);
    assertThat(turns.isFree(A)).isFalse();
    turns.passOver(A);
    passTo(turns.next().orElseThrow().minusMillis(1));
    assertThat(turns.nextReady(RetryCounts.Queue.ORDINARY)).isEmpty();
  }

  @Test
  void aFlowIsLeasedOnceForAllItsEventsInAClaim() {
    lease("claim", A);
    turns.passOver(A);
    turns.leases.add(
        "claim", LATER, new Leased(new EventId("another"), A, 2, DeliveryOutcome.SENT));
    assertThat(turns.hasMore(A)).isTrue();
    assertThat(turns.leases.end("claim")).extracting(Leased::flow).containsExactly(A, A);
  }

  @ParameterizedTest
  @EnumSource(DeliveryOutcome.class)
  void aQuarantinedFlowNeverComesBack(DeliveryOutcome how) {
    lease("claim", A);
    turns.quarantine(Set.of(A));
    report("claim", how, NOW);
    passTo(LATER.plusSeconds(60));
    assertThat(turns.isFree(A)).isFalse();
    assertThat(turns.nextReady(RetryCounts.Queue.ORDINARY)).isEmpty();
  }

  @Test
  void aQuarantinedFlowThatWaitedOrWasReadyIsTakenOut() {
    lease("claim", A);
    lease("other", B);
    report("claim", DeliveryOutcome.RETURNED, NOW);
    report("other", DeliveryOutcome.DEFERRED, NOW);
    turns.quarantine(Set.of(A, B));
    passTo(LATER);
    assertThat(turns.nextReady(RetryCounts.Queue.ORDINARY)).isEmpty();
  }

  @Test
  void aFlowThatIsQuarantinedNoMoreIsReady() {
    turns.quarantine(Set.of(A, B));
    turns.passOver(A);
    turns.quarantine(Set.of(B));
    assertThat(ready()).containsExactly(A);
    assertThat(turns.isFree(B)).isFalse();
    turns.quarantine(Set.of());
    assertThat(ready()).containsExactly(B);
  }

  @Test
  void aFlowThatIsQuarantinedNoMoreStaysLeasedToItsClaim() {
    lease("claim", A);
    turns.quarantine(Set.of(A));
    turns.quarantine(Set.of());
    assertThat(ready()).isEmpty();
    report("claim", DeliveryOutcome.DELIVERED, NOW);
    assertThat(ready()).containsExactly(A);
  }

  @Test
  void aFreeFlowIsNotPassedOver() {
    assertThatThrownBy(() -> turns.passOver(A)).isInstanceOf(IllegalStateException.class);
  }

  private void lease(String claim, FlowId flow) {
    turns.leases.add(
        claim, LATER, new Leased(new EventId("of-" + flow), flow, 1, DeliveryOutcome.SENT));
  }

  private void passTo(Instant now) {
    turns.passTo(new DispatchPolicy(now, random));
  }

  /** Reports the same result for all events of a claim. */
  private void report(String claim, DeliveryOutcome result, Instant now) {
    var receipts = turns.leases.events(claim).stream().map(each -> receipt(each.event(), result));
    turns.report(
        new Report(Optional.of(claim), receipts.toList(), Optional.empty()),
        new Outbox.StoredReceipts(List.of(), 0, List.of(), List.of(), List.of()),
        new DispatchPolicy(now, random));
  }

  private static Receipt receipt(EventId event, DeliveryOutcome result) {
    return switch (result) {
      case DELIVERED -> new Receipt.Delivered(event, Digest.of("{}"));
      case SENT -> new Receipt.Sent(event);
      case RETURNED -> new Receipt.Returned(event);
      case DEFERRED -> new Receipt.Deferred(event);
    };
  }

  /** Defers flow A at {@code now} and returns when its wait is over. */
  private Instant deferAndWait(Instant now, List<Duration> waits) {
    turns.leases.add("claim", now.plusSeconds(10), new Leased(EVENT, A, 1, DeliveryOutcome.SENT));
    report("claim", DeliveryOutcome.DEFERRED, now);
    var over = turns.next().orElseThrow();
    waits.add(Duration.between(now, over));
    passTo(over);
    assertThat(ready()).containsExactly(A);
    return over;
  }

  private List<FlowId> ready() {
    List<FlowId> flows = new ArrayList<>();
    for (var next = next(); next.isPresent(); next = next()) {
      flows.add(next.get());
      turns.free(next.get());
    }
    return flows;
  }

  private Optional<FlowId> next() {
    return turns
        .nextReady(RetryCounts.Queue.ORDINARY)
        .or(() -> turns.nextReady(RetryCounts.Queue.FAILING));
  }
}
