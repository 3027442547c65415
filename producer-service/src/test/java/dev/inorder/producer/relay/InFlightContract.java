package dev.inorder.producer.relay;

import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.producer.relay.Dispatch.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How every dispatch treats events that were sent through Kafka. */
public abstract class InFlightContract extends DispatchTestBase {
  protected InFlightContract(DispatchFixture fixture) {
    super(fixture);
  }

  @Test
  protected void aFlowThatIsOnTheRoadIsNotHandedOutUntilAllThatWasSentIsAccepted() {
    commit("A", 1, "A", 2);
    var sent = claim(MANY);
    report(sent, DispatchTestBase::sent);
    commit("A", 3, "B", 1);
    clock.pass(DispatchPolicy.IN_FLIGHT_TIMEOUT.minusMillis(1));
    assertThat(claimed(MANY)).containsExactly("B-1");
    assertThat(dispatch.delivery(new FlowId("A")).inFlight()).isTrue();
    hear(delivered(sent.entries().get(0)));
    assertThat(claimed(MANY)).isEmpty();
    hear(delivered(sent.entries().get(1)));
    assertThat(claimed(MANY)).containsExactly("A-3");
    assertThat(dispatch.delivery(new FlowId("A")).inFlight()).isFalse();
  }

  @Test
  protected void aFlowOfWhichTheConsumerDidNotTakeWhatWasSentWaitsAndIsSentAgain() {
    commit("A", 1, "A", 2, "A", 3);
    var sent = claim(MANY);
    report(sent, DispatchTestBase::sent);
    hear(delivered(sent.entries().get(0)), deferred(sent.entries().get(1)));
    assertThat(claimed(MANY)).isEmpty();
    clock.pass(Duration.ofMillis(200));
    assertThat(claimed(MANY)).containsExactly("A-2", "A-3");
  }

  @Test
  protected void whatCouldNotBeDeliveredYetStaysOnTheRoad() {
    commit("A", 1);
    var sent = claim(MANY);
    report(sent, DispatchTestBase::sent);
    hear(returned(sent.entries().getFirst()));
    assertThat(claimed(MANY)).isEmpty();
    assertThat(dispatch.delivery(new FlowId("A")).inFlight()).isTrue();
  }

  @Test
  protected void whatIsNotHeardOfIsSentAgainAndNobodyIsSuspected() {
    commit("A", 1, "B", 1);
    for (int i = 0; i < 4; i++) {
      var sent = claim(MANY);
      assertThat(events(sent)).containsExactlyInAnyOrder("A-1", "B-1");
      report(sent, DispatchTestBase::sent);
      clock.pass(DispatchPolicy.IN_FLIGHT_TIMEOUT.minusMillis(1));
      assertThat(claimed(MANY)).isEmpty();
      clock.pass(Duration.ofMillis(1));
    }
  }

  @Test
  protected void anAnswerThatIsFasterThanTheWordThatItWasSentCounts() {
    commit("A", 1, "B", 1);
    var sent = claim(MANY);
    hear(delivered(sent.entries().get(0)), deferred(sent.entries().get(1)));
    report(sent, DispatchTestBase::sent);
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
    report(sent, DispatchTestBase::sent);
    hear(conflict(sent.entries().getFirst()));
    clock.pass(DispatchPolicy.IN_FLIGHT_TIMEOUT);
    assertThat(claimed(MANY)).containsExactly("B-1");
  }

  @Test
  protected void whatIsToBeSentAgainIsNotKeptBackByTheRoad() {
    commit("A", 1);
    report(claim(MANY), DispatchTestBase::sent);
    dispatch.sendAgain(Set.of(new FlowId("A")));
    assertThat(claimed(MANY)).containsExactly("A-1");
  }

  @Test
  protected void aFullRoadGetsNoMore() {
    commitAll(
        IntStream.range(0, Dispatch.IN_FLIGHT_LIMIT)
            .mapToObj(i -> step("A" + i / Dispatch.SHARE, 1 + i % Dispatch.SHARE))
            .toList());
    var last = claim(MANY);
    for (var claim = last; !claim.entries().isEmpty(); claim = claim(MANY)) {
      report(claim, DispatchTestBase::sent);
      last = claim;
    }
    commit("B", 1);
    assertThat(claimed(MANY)).isEmpty();
    hear(delivered(last.entries().getFirst()));
    assertThat(claimed(MANY)).containsExactly("B-1");
  }

  @Test
  protected void aRepeatedDeferralOfAnAcceptedEventLeavesTheRestInFlight() {
    commit("A", 1, "A", 2);
    var sent = claim(MANY);
    report(sent, DispatchTestBase::sent);
    hear(delivered(sent.entries().getFirst()));
    hear(deferred(sent.entries().getFirst()));
    clock.pass(DispatchPolicy.MAX_BACKOFF);
    assertThat(claimed(MANY)).isEmpty();
    assertThat(dispatch.delivery(new FlowId("A")).inFlight()).isTrue();
  }
}
