package dev.inorder.producer.dispatch;

import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.Digest;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Signature;
import dev.inorder.producer.HandClock;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What every dispatch must do. */
@Timeout(20)
public abstract class DispatchContract {
  protected static final int MANY = 1_000;
  static final Duration LEASE = Duration.ofSeconds(10);
  private static final Duration FOR_EVER = Duration.ofDays(1);

  protected final HandClock clock = new HandClock();
  Dispatch dispatch;

  /** A dispatch of the outbox of this test, which may have had others before. */
  protected abstract Dispatch start(Duration lease);

  protected abstract Outbox outbox();

  protected abstract void commit(Event event);

  protected void commitAll(List<Event> events) {
    events.forEach(this::commit);
  }

  @BeforeEach
  void start() {
    dispatch = start(LEASE);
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
    report(first, DispatchContract::delivered);
    assertThat(claimed(MANY)).containsExactly("A-2", "A-3");
  }

  @Test
  protected void whatIsDeliveredIsNotHandedOutAgain() {
    commit("A", 1, "B", 1);
    report(claim(MANY), DispatchContract::delivered);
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
    report(late, DispatchContract::delivered);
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
    report(late, DispatchContract::delivered);
    assertThat(outbox().toSend(0, MANY)).isEmpty();
    report(present, DispatchContract::delivered);
    commit("A", 3);
    assertThat(claimed(MANY)).containsExactly("A-3");
  }

  @Test
  protected void whatWasReturnedComesAtOnce() {
    commit("A", 1, "A", 2);
    report(claim(MANY), DispatchContract::returned);
    assertThat(claimed(MANY)).containsExactly("A-1", "A-2");
  }

  @Test
  protected void whatWasNotReportedCountsAsReturned() {
    commit("A", 1, "B", 1);
    var claim = claim(MANY);
    report(claim.id(), List.of(delivered(claim.entries().getFirst())));
    assertThat(claimed(MANY)).containsExactly("B-1");
  }

  @Test
  protected void aFlowThatIsDeliveredInPartGoesOnWithTheRest() {
    commit("A", 1, "A", 2, "A", 3);
    var claim = claim(MANY);
    report(
        claim.id(), List.of(delivered(claim.entries().get(0)), deferred(claim.entries().get(1))));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(200));
    assertThat(claimed(MANY)).containsExactly("A-2", "A-3");
  }

  @Test
  protected void aDeferredFlowWaitsAndHoldsUpNoOther() {
    commit("A", 1, "B", 1);
    var claim = claim(1);
    report(claim, DispatchContract::deferred);
    assertThat(claimed(MANY)).containsExactly("B-1");
    clock.pass(Duration.ofMillis(99));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(101));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  protected void aFlowThatIsDeferredAgainAndAgainWaitsLonger() {
    commit("A", 1);
    for (int i = 0; i < 6; i++) {
      report(claim(MANY), DispatchContract::deferred);
      clock.pass(Duration.ofSeconds(10));
    }
    report(claim(MANY), DispatchContract::deferred);
    clock.pass(Duration.ofMillis(200 * 64 / 2 - 1));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(200 * 64 / 2 + 1));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  protected void flowsThatFailAgainAndAgainAreNotMixedWithOthers() {
    commit("bad1", 1, "bad2", 1);
    for (int i = 0; i < 2; i++) {
      report(claim(MANY), DispatchContract::deferred);
      clock.pass(Duration.ofMinutes(1));
    }
    commit("A", 1, "B", 1);
    assertThat(List.of(Set.copyOf(claimed(MANY)), Set.copyOf(claimed(MANY))))
        .containsExactlyInAnyOrder(Set.of("bad1-1", "bad2-1"), Set.of("A-1", "B-1"));
  }

  /** Each claim for them may take as long as the relay leaves the consumer alone. */
  @Test
  protected void howeverManyFlowsFailTheOthersGetEveryOtherClaim() {
    for (int i = 0; i < 100; i++) {
      commit("bad" + i, 1);
    }
    for (int i = 0; i < 2; i++) {
      report(claim(MANY), DispatchContract::deferred);
      clock.pass(Duration.ofMinutes(1));
    }
    commit("A", 1, "B", 1, "C", 1);
    List<String> claimed = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      var claim = claim(1);
      claimed.addAll(events(claim));
      report(claim, DispatchContract::returned);
    }
    assertThat(claimed).filteredOn(event -> event.startsWith("bad")).hasSize(3);
  }

  @Test
  protected void aReceiptThatDoesNotFitDefersItsFlow() {
    commit("A", 1);
    var claim = claim(MANY);
    var wrong = new Receipt.Delivered(step("A", 1).eventId(), Digest.of("another body"));
    assertThat(report(claim.id(), List.of(wrong))).containsExactly(wrong);
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(200));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  protected void aQuarantinedFlowIsNeverHandedOutAndOthersGoOn() {
    commit("A", 1, "B", 1);
    report(claim(1), DispatchContract::conflict);
    commit("A", 2, "B", 2, "C", 1);
    assertThat(claimed(MANY)).containsExactly("B-1", "B-2", "C-1");
    clock.pass(Duration.ofHours(1));
    assertThat(claimed(MANY)).containsExactlyInAnyOrder("B-1", "B-2", "C-1");
  }

  @Test
  protected void aQuarantinedFlowKeepsItsAttempt() {
    commit("A", 1);
    report(claim(1), DispatchContract::conflict);

    assertThat(dispatch.delivery(new FlowId("A")).attempts()).isOne();
  }

  @Test
  protected void aFlowOfWhichOneEventIsRefusedIsQuarantinedWhateverBecameOfTheOthers() {
    commit("A", 1, "A", 2, "A", 3);
    var claim = claim(MANY);
    report(
        claim.id(),
        List.of(
            conflict(claim.entries().get(0)),
            delivered(claim.entries().get(1)),
            deferred(claim.entries().get(2))));
    clock.pass(Duration.ofHours(1));
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void aRefusalThatIsReportedAfterTheLeaseQuarantinesAsWell() {
    commit("A", 1);
    var late = claim(MANY);
    clock.pass(LEASE);
    report(late, DispatchContract::conflict);
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void aRefusalOutranksTheReportOfAnotherRelay() {
    commit("A", 1);
    var late = claim(MANY);
    clock.pass(LEASE);
    var present = claim(MANY);
    report(late, DispatchContract::conflict);
    report(present, DispatchContract::returned);
    clock.pass(Duration.ofHours(1));
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void anAcceptanceOfTheRefusedEventLetsItsFlowGoOn() {
    commit("A", 1, "A", 2);
    var late = claim(1);
    clock.pass(LEASE);
    report(claim(1), DispatchContract::conflict);
    report(late, DispatchContract::delivered);
    assertThat(claimed(MANY)).containsExactly("A-2");
  }

  @Test
  protected void anAcceptanceByTheRelayThatHasTheFlowLetsItGoOnAsWell() {
    commit("A", 1, "A", 2);
    var late = claim(1);
    clock.pass(LEASE);
    var present = claim(1);
    report(late, DispatchContract::conflict);
    report(present, DispatchContract::delivered);
    assertThat(claimed(MANY)).containsExactly("A-2");
  }

  @Test
  protected void aNewDispatchKnowsWhatIsQuarantinedAndHandsOutWhatIsLeft() {
    commit("A", 1, "B", 1, "C", 1);
    var claim = claim(MANY);
    report(
        claim.id(), List.of(conflict(claim.entries().get(0)), delivered(claim.entries().get(1))));
    commit("A", 2);
    var restarted = start(LEASE);
    assertThat(events(claim(restarted, MANY))).containsExactly("C-1");
  }

  @Test
  protected void ofAHotFlowAClaimTakesNoMoreThanItsShare() {
    for (int seq = 1; seq <= 3 * Dispatch.SHARE; seq++) {
      commit("hot", seq);
    }
    commit("cold", 1);
    var claim = claim(MANY);
    assertThat(events(claim)).hasSize(Dispatch.SHARE + 1).contains("hot-100", "cold-1");
    report(claim, DispatchContract::delivered);
    var next = events(claim(MANY));
    assertThat(next).hasSize(Dispatch.SHARE).startsWith("hot-101").endsWith("hot-200");
  }

  @Test
  protected void flowsThatFailHaveTheirTurnBesideThoseThatAreCarriedAlone() {
    for (int i = 0; i < 20; i++) {
      commit("alone" + i, 1);
    }
    for (int i = 0; i < 2; i++) {
      assertThat(claimed(MANY)).hasSize(20);
      clock.pass(LEASE);
    }
    commit("bad", 1);
    List<String> claimed = new ArrayList<>();
    for (int i = 0; i < 14; i++) {
      var claim = claim(MANY);
      claimed.addAll(events(claim));
      boolean isBad = events(claim).contains("bad-1");
      report(claim, isBad ? DispatchContract::deferred : DispatchContract::delivered);
      clock.pass(Duration.ofMinutes(1));
    }
    assertThat(claimed).filteredOn("bad-1"::equals).hasSizeGreaterThan(2);
    assertThat(claimed).filteredOn(event -> event.startsWith("alone")).hasSizeGreaterThan(2);
  }

  @Test
  protected void flowsWithWhichRelaysDisappearAreCarriedAlone() {
    commit("killer", 1, "A", 1, "B", 1);
    for (int i = 0; i < 2; i++) {
      assertThat(claimed(MANY)).hasSize(3);
      clock.pass(LEASE);
    }
    commit("C", 1);
    List<List<String>> claims = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      claims.add(claimed(MANY));
    }
    assertThat(claims)
        .contains(List.of("killer-1"), List.of("A-1"), List.of("B-1"), List.of("C-1"));
  }

  @Test
  protected void aFlowThatIsCarriedAloneDoesNotWaitForThoseThatALateReportSettled() {
    commit("A", 1, "B", 1, "C", 1, "D", 1, "E", 1);
    claim(MANY);
    clock.pass(LEASE);
    var late = claim(MANY);
    clock.pass(LEASE);
    var settled = late.entries().stream().filter(entry -> !entry.flowId().value().equals("E"));
    report(late.id(), settled.map(DispatchContract::delivered).toList());
    assertThat(claimed(MANY)).containsExactly("E-1");
  }

  @Test
  protected void whatIsToBeSentAgainComesAlsoFromBehindAndAfterAWait() {
    commit("A", 1, "B", 1);
    report(claim(1), DispatchContract::delivered);
    report(claim(1), DispatchContract::deferred);
    outbox().redeliver(step("A", 1).eventId(), new Signature("anna", "lost"), clock.instant());
    dispatch.sendAgain(Set.of(new FlowId("A"), new FlowId("B")));
    assertThat(claimed(MANY)).containsExactlyInAnyOrder("A-1", "B-1");
  }

  @Test
  protected void aFlowThatIsOnTheRoadIsNotHandedOutUntilAllThatWasSentIsAccepted() {
    commit("A", 1, "A", 2);
    var sent = claim(MANY);
    report(sent, DispatchContract::sent);
    commit("A", 3, "B", 1);
    clock.pass(Dispatch.ON_THE_ROAD.minusMillis(1));
    assertThat(claimed(MANY)).containsExactly("B-1");
    assertThat(dispatch.delivery(new FlowId("A")).onTheRoad()).isTrue();
    hear(delivered(sent.entries().get(0)));
    assertThat(claimed(MANY)).isEmpty();
    hear(delivered(sent.entries().get(1)));
    assertThat(claimed(MANY)).containsExactly("A-3");
    assertThat(dispatch.delivery(new FlowId("A")).onTheRoad()).isFalse();
  }

  @Test
  protected void aFlowOfWhichTheConsumerDidNotTakeWhatWasSentWaitsAndIsSentAgain() {
    commit("A", 1, "A", 2, "A", 3);
    var sent = claim(MANY);
    report(sent, DispatchContract::sent);
    hear(delivered(sent.entries().get(0)), deferred(sent.entries().get(1)));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(200));
    assertThat(claimed(MANY)).containsExactly("A-2", "A-3");
  }

  @Test
  protected void whatCouldNotBeDeliveredYetStaysOnTheRoad() {
    commit("A", 1);
    var sent = claim(MANY);
    report(sent, DispatchContract::sent);
    hear(returned(sent.entries().getFirst()));
    assertThat(claimed(MANY)).isEmpty();
    assertThat(dispatch.delivery(new FlowId("A")).onTheRoad()).isTrue();
  }

  @Test
  protected void whatIsNotHeardOfIsSentAgainAndNobodyIsSuspected() {
    commit("A", 1, "B", 1);
    for (int i = 0; i < 4; i++) {
      var sent = claim(MANY);
      assertThat(events(sent)).containsExactlyInAnyOrder("A-1", "B-1");
      report(sent, DispatchContract::sent);
      clock.pass(Dispatch.ON_THE_ROAD.minusMillis(1));
      assertThat(claimed(MANY)).isEmpty();
      clock.pass(Duration.ofMillis(1));
    }
  }

  @Test
  protected void anAnswerThatIsFasterThanTheWordThatItWasSentCounts() {
    commit("A", 1, "B", 1);
    var sent = claim(MANY);
    hear(delivered(sent.entries().get(0)), deferred(sent.entries().get(1)));
    report(sent, DispatchContract::sent);
    commit("A", 2);
    assertThat(claimed(MANY)).containsExactly("A-2");
    clock.pass(Duration.ofMillis(200));
    assertThat(claimed(MANY)).containsExactly("B-1");
  }

  /** Whoever puts events on a road hears nothing of the consumer. */
  @Test
  protected void whyTheConsumerFailsIsForgottenOnceItAnswers() {
    commit("A", 1, "B", 1);
    dispatch.report(new Report(Optional.empty(), List.of(), Optional.of("it is away")));
    var claim = claim(MANY);
    var first = claim.entries().getFirst();
    report(claim, entry -> entry.equals(first) ? sent(entry) : deferred(entry));
    assertThat(dispatch.failure()).contains("it is away");
    hear(delivered(first));
    assertThat(dispatch.failure()).isEmpty();
  }

  @Test
  protected void whatIsRefusedAtTheEndOfTheRoadIsQuarantinedAndNotSentAgain() {
    commit("A", 1, "A", 2, "B", 1);
    var sent = claim(MANY);
    report(sent, DispatchContract::sent);
    hear(conflict(sent.entries().getFirst()));
    clock.pass(Dispatch.ON_THE_ROAD);
    assertThat(claimed(MANY)).containsExactly("B-1");
  }

  @Test
  protected void whatIsToBeSentAgainIsNotKeptBackByTheRoad() {
    commit("A", 1);
    report(claim(MANY), DispatchContract::sent);
    dispatch.sendAgain(Set.of(new FlowId("A")));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  protected void aFullRoadGetsNoMore() {
    commitAll(
        IntStream.range(0, Dispatch.MOST_ON_THE_ROAD)
            .mapToObj(i -> step("A" + i / Dispatch.SHARE, 1 + i % Dispatch.SHARE))
            .toList());
    var last = claim(MANY);
    for (var claim = last; !claim.entries().isEmpty(); claim = claim(MANY)) {
      report(claim, DispatchContract::sent);
      last = claim;
    }
    commit("B", 1);
    assertThat(claimed(MANY)).isEmpty();
    hear(delivered(last.entries().getFirst()));
    assertThat(claimed(MANY)).containsExactly("B-1");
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
    report(claim(MANY), DispatchContract::deferred);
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

  /** Commits steps, each given as a flow and a seq. */
  protected final void commit(Object... steps) {
    for (int i = 0; i < steps.length; i += 2) {
      commit(step((String) steps[i], (Integer) steps[i + 1]));
    }
  }

  protected final List<String> claimed(int most) {
    return events(claim(most));
  }

  protected final Claim claim(int most) {
    return claim(dispatch, most);
  }

  private static Claim claim(Dispatch from, int most) {
    return claim(from, most, Duration.ZERO);
  }

  private static Claim claim(Dispatch from, int most, Duration patience) {
    try {
      return from.claim(most, patience);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  protected final void report(Claim claim, Function<OutboxEntry, Receipt> receipt) {
    assertThat(report(claim.id(), claim.entries().stream().map(receipt).toList())).isEmpty();
  }

  /** Reports, and answers the receipts that were left out. */
  private List<Receipt> report(String claim, List<Receipt> receipts) {
    var report = new Report(Optional.of(claim), receipts, Optional.empty());
    return dispatch.report(report).kept().leftOut();
  }

  /** What the consumer said of events that came to it by a road. */
  private void hear(Receipt... receipts) {
    dispatch.report(new Report(Optional.empty(), List.of(receipts), Optional.empty()));
  }

  protected static List<String> events(Claim claim) {
    return claim.entries().stream().map(entry -> entry.eventId().value()).toList();
  }

  protected static Receipt delivered(OutboxEntry entry) {
    return new Receipt.Delivered(entry.eventId(), entry.digest());
  }

  static Receipt returned(OutboxEntry entry) {
    return new Receipt.Returned(entry.eventId());
  }

  static Receipt sent(OutboxEntry entry) {
    return new Receipt.Sent(entry.eventId());
  }

  static Receipt deferred(OutboxEntry entry) {
    return new Receipt.Deferred(entry.eventId());
  }

  static Receipt conflict(OutboxEntry entry) {
    return new Receipt.Quarantine(entry.eventId(), ReceiveWord.ID_CONFLICT);
  }
}
