package dev.inorder.producer.relay;

import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Digest;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.producer.model.Receipt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** How every dispatch retries, backs off and isolates flows that fail. */
public abstract class RetryContract extends DispatchTestBase {
  protected RetryContract(DispatchFixture fixture) {
    super(fixture);
  }

  @Test
  protected void whatWasReturnedComesAtOnce() {
    commit("A", 1, "A", 2);
    report(claim(MANY), DispatchTestBase::returned);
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
    report(claim, DispatchTestBase::deferred);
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
      report(claim(MANY), DispatchTestBase::deferred);
      clock.pass(Duration.ofSeconds(10));
    }
    report(claim(MANY), DispatchTestBase::deferred);
    clock.pass(Duration.ofMillis(200 * 64 / 2 - 1));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(200 * 64 / 2 + 1));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  protected void flowsThatFailAgainAndAgainAreNotMixedWithOthers() {
    commit("bad1", 1, "bad2", 1);
    for (int i = 0; i < 2; i++) {
      report(claim(MANY), DispatchTestBase::deferred);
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
      report(claim(MANY), DispatchTestBase::deferred);
      clock.pass(Duration.ofMinutes(1));
    }
    commit("A", 1, "B", 1, "C", 1);
    List<String> claimed = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      var claim = claim(1);
      claimed.addAll(events(claim));
      report(claim, DispatchTestBase::returned);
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
      report(claim, isBad ? DispatchTestBase::deferred : DispatchTestBase::delivered);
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
    report(late.id(), settled.map(DispatchTestBase::delivered).toList());
    assertThat(claimed(MANY)).containsExactly("E-1");
  }

  @Test
  protected void whatIsToBeSentAgainComesAlsoFromBehindAndAfterAWait() {
    commit("A", 1, "B", 1);
    report(claim(1), DispatchTestBase::delivered);
    report(claim(1), DispatchTestBase::deferred);
    outbox().redeliver(step("A", 1).eventId(), new Signature("anna", "lost"), clock.instant());
    dispatch.sendAgain(Set.of(new FlowId("A"), new FlowId("B")));
    assertThat(claimed(MANY)).containsExactlyInAnyOrder("A-1", "B-1");
  }

  @Test
  protected void anEarlierBackoffDoesNotShortenTheBackoffAfterARelease() {
    commit("A", 1);
    report(claim(MANY), DispatchTestBase::deferred);
    clock.pass(Duration.ofMillis(99));
    dispatch.sendAgain(Set.of(new FlowId("A")));
    report(claim(MANY), DispatchTestBase::deferred);
    clock.pass(Duration.ofMillis(199));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(201));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  void leasesAndBackoffsEndAfterTheClockIsSetBack() {
    commit("leased", 1, "backing-off", 1, "returned", 1);
    claim(1);
    report(claim(1), DispatchTestBase::deferred);
    report(claim(1), DispatchTestBase::returned);

    clock.pass(Duration.ofHours(-1));
    var early = claim(MANY);
    report(early, DispatchTestBase::returned);
    clock.pass(LEASE);

    assertThat(claimed(MANY)).containsExactlyInAnyOrder("leased-1", "backing-off-1", "returned-1");
    assertThat(claimed(MANY)).isEmpty();
  }
}
