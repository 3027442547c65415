package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How every dispatch holds back and releases quarantined flows. */
public abstract class QuarantineContract extends DispatchTestBase {
  protected QuarantineContract(DispatchFixture fixture) {
    super(fixture);
  }

  @Test
  protected void aQuarantinedFlowIsNeverHandedOutAndOthersGoOn() {
    commit("A", 1, "B", 1);
    report(claim(1), DispatchTestBase::conflict);
    commit("A", 2, "B", 2, "C", 1);
    assertThat(claimed(MANY)).containsExactly("B-1", "B-2", "C-1");
    clock.pass(Duration.ofHours(1));
    assertThat(claimed(MANY)).containsExactlyInAnyOrder("B-1", "B-2", "C-1");
  }

  @Test
  protected void aQuarantinedFlowKeepsItsAttempt() {
    commit("A", 1);
    report(claim(1), DispatchTestBase::conflict);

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
    report(late, DispatchTestBase::conflict);
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void aRefusalOutranksTheReportOfAnotherRelay() {
    commit("A", 1);
    var late = claim(MANY);
    clock.pass(LEASE);
    var present = claim(MANY);
    report(late, DispatchTestBase::conflict);
    report(present, DispatchTestBase::returned);
    clock.pass(Duration.ofHours(1));
    assertThat(claimed(MANY)).isEmpty();
  }

  @Test
  protected void anAcceptanceOfTheRefusedEventLetsItsFlowGoOn() {
    commit("A", 1, "A", 2);
    var late = claim(1);
    clock.pass(LEASE);
    report(claim(1), DispatchTestBase::conflict);
    report(late, DispatchTestBase::delivered);
    assertThat(claimed(MANY)).containsExactly("A-2");
  }

  @Test
  protected void anAcceptanceByTheRelayThatHasTheFlowLetsItGoOnAsWell() {
    commit("A", 1, "A", 2);
    var late = claim(1);
    clock.pass(LEASE);
    var present = claim(1);
    report(late, DispatchTestBase::conflict);
    report(present, DispatchTestBase::delivered);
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
}
