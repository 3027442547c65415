package dev.inorder.producer.relay;

import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How every dispatch hands out and leases events, and lets relays wait for them. */
public abstract class DispatchContract extends DispatchTestBase {
  private static final Duration FOR_EVER = Duration.ofDays(1);

  protected DispatchContract(DispatchFixture fixture) {
    super(fixture);
  }

  @Test
  protected void aClaimHoldsWhatIsToSendInTheOrderOfTheCommits() {
    commit("A", 1, "B", 1, "A", 2, "C", 1, "A", 3);
    assertThat(claimed(MANY)).containsExactly("A-1", "B-1", "A-2", "C-1", "A-3");
  }

  @Test
  protected void aClaimHoldsAtMostWhatWasAskedFor() {
    commit("A", 1, "A", 2, "B", 1);
    var first = claim(2);
    assertThat(events(first)).containsExactly("A-1", "A-2");
    assertThat(claimed(2)).containsExactly("B-1");
  }

  @Test
  protected void aLeasedFlowIsNotHandedOutTwice() {
    commit("A", 1);
    assertThat(claimed(MANY)).containsExactly("A-1");
    commit("A", 2, "B", 1);
    assertThat(claimed(MANY)).containsExactly("B-1");
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void whatWasPassedOverComesWhenItsFlowIsDelivered() {
    commit("A", 1);
    var first = claim(MANY);
    commit("A", 2, "A", 3, "B", 1);
    claim(MANY);
    report(first, DispatchTestBase::delivered);
    assertThat(claimed(MANY)).containsExactly("A-2", "A-3");
  }

  @Test
  protected void whatIsDeliveredIsNotHandedOutAgain() {
    commit("A", 1, "B", 1);
    report(claim(MANY), DispatchTestBase::delivered);
    clock.pass(LEASE.multipliedBy(2));
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void aLeaseThatIsOverGivesItsEventsToTheNextWhoAsks() {
    commit("A", 1, "A", 2, "B", 1);
    var lost = claim(MANY);
    clock.pass(LEASE.minusMillis(1));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(1));
    assertThat(claimed(MANY)).containsExactlyInAnyOrder("A-1", "A-2", "B-1");
    assertThat(lost.lease()).isEqualTo(LEASE);
  }

  @Test
  protected void ofAFlowThatALateReportSettledNothingIsRemembered() {
    commit("A", 1);
    var late = claim(MANY);
    clock.pass(LEASE);
    report(late, DispatchTestBase::delivered);
    assertThat(claimed(MANY)).isEmpty();
    assertThat(dispatch.delivery(new FlowId("A")).attempts()).isZero();
  }

  @Test
  protected void aReportThatComesAfterTheLeaseIsKeptAndEndsNobodyElsesLease() {
    commit("A", 1, "A", 2);
    var late = claim(MANY);
    clock.pass(LEASE);
    var present = claim(MANY);
    assertThat(events(present)).containsExactly("A-1", "A-2");
    report(late, DispatchTestBase::delivered);
    assertThat(outbox().toSend(0, MANY)).isEmpty();
    report(present, DispatchTestBase::delivered);
    commit("A", 3);
    assertThat(claimed(MANY)).containsExactly("A-3");
  }

  @Test
  protected void ofAHotFlowAClaimTakesNoMoreThanItsShare() {
    for (int seq = 1; seq <= 3 * Dispatch.SHARE; seq++) {
      commit("hot", seq);
    }
    commit("cold", 1);
    var claim = claim(MANY);
    assertThat(events(claim)).hasSize(Dispatch.SHARE + 1).contains("hot-100", "cold-1");
    report(claim, DispatchTestBase::delivered);
    var next = events(claim(MANY));
    assertThat(next).hasSize(Dispatch.SHARE).startsWith("hot-101").endsWith("hot-200");
  }

  @Test
  protected void whoWaitsIsLetGoByACommit() throws Exception {
    var waiting = CompletableFuture.supplyAsync(() -> claim(dispatch, MANY, FOR_EVER));
    await()
        .until(() -> {
          dispatch.committed();
          return waiting.isDone();
        });
    assertThat(waiting.get(1, TimeUnit.SECONDS).goesOn()).isTrue();
  }

  @Test
  protected void whoWaitsIsLetGoWhenAWaitIsOver() throws Exception {
    commit("A", 1);
    report(claim(MANY), DispatchTestBase::deferred);
    var waiting = CompletableFuture.supplyAsync(() -> claim(dispatch, MANY, FOR_EVER));
    clock.pass(Duration.ofMillis(200));
    assertThat(waiting.get(10, TimeUnit.SECONDS).goesOn()).isTrue();
  }

  @Test
  protected void whoWaitsIsLetGoAtTheEndAndNeedNotAskAgain() throws Exception {
    var waiting = CompletableFuture.supplyAsync(() -> claim(dispatch, MANY, FOR_EVER));
    dispatch.close();
    var claim = waiting.get(10, TimeUnit.SECONDS);
    assertThat(claim.entries()).isEmpty();
    assertThat(claim.goesOn()).isFalse();
    assertThat(claim(dispatch, MANY, FOR_EVER).goesOn()).isFalse();
  }

  @Test
  protected void anUnknownClaimEndsNothing() {
    commit("A", 1);
    claim(MANY);
    assertThat(report("unknown", List.of(new Receipt.Returned(step("A", 1).eventId())))).isEmpty();
    assertThat(claimed(MANY)).isEmpty();
  }
}
