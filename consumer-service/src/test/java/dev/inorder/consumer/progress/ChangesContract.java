package dev.inorder.consumer.progress;

import static dev.inorder.consumer.Samples.event;
import static dev.inorder.consumer.Samples.history;
import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.stepOfSchema2;
import static dev.inorder.consumer.Samples.steps;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.StoreContract;
import dev.inorder.consumer.model.ChangePage;
import dev.inorder.consumer.model.ChangePage.AppliedPrefix;
import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.BlockReason;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Payload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What every store must remember of its changes. */
public abstract class ChangesContract extends StoreContract {
  private static final Instant FIRST = Instant.parse("2026-12-01T04:22:17.412Z");
  private static final FlowId A = new FlowId("A");
  private static final FlowId B = new FlowId("B");

  @Test
  void whereNothingChangedThePositionStaysTheSame() {
    var start = changes().read("", MANY);
    assertThat(start.isNothing()).isTrue();
    givenApplied(step("A", 1));
    var page = changes().read(start.next(), MANY);
    assertThat(changes().read(page.next(), MANY)).isEqualTo(nothingAfter(page.next()));
    reopen();
    assertThat(changes().read(page.next(), MANY)).isEqualTo(nothingAfter(page.next()));
  }

  @Test
  void aFlowIsToldOnceWithTheLastStepOfThePage() {
    given(steps("A"));
    given(steps("B"));
    applier().apply(A, 1);
    applyAll("B");
    applyAll("A");
    var first = changes().read("", 3);
    assertThat(first.applied())
        .isEqualTo(
            Map.of(
                A,
                new AppliedPrefix(1, History.UNKNOWN),
                B,
                new AppliedPrefix(2, History.UNKNOWN)));
    var second = changes().read(first.next(), 3);
    assertThat(second.applied())
        .isEqualTo(
            Map.of(
                B,
                new AppliedPrefix(3, history(steps("B"))),
                A,
                new AppliedPrefix(3, history(steps("A")))));
    assertThat(changes().read(second.next(), 3).isNothing()).isTrue();
  }

  @Test
  void aFlowThatCannotGoOnIsToldWithTheStepAndTheReason() {
    givenApplied(step("A", 1), step("A", 3));
    givenApplied(stepOfSchema2("B", 1));
    assertThat(outcomes(changes().read("", MANY).stalls()))
        .containsExactly(new StepOutcome.Gap(2), blocked("B1", BlockReason.UNSUPPORTED_SCHEMA));
  }

  @Test
  void aFlowThatIsFoundAsItWasIsNotToldAgain() {
    givenApplied(step("A", 2));
    givenApplied(stepOfSchema2("B", 1));
    var page = changes().read("", MANY);
    clock.pass(Duration.ofDays(400));
    reopen();
    givenApplied(step("A", 3));
    applyAll("B");
    assertThat(changes().read(page.next(), MANY).isNothing()).isTrue();
    assertThat(changes().read("", MANY).stalls())
        .isEqualTo(page.stalls())
        .extracting(Stall::since)
        .containsOnly(FIRST);
  }

  @Test
  void aFlowThatStandsStillForAnotherReasonIsToldAgainWithItsOwnTime() {
    givenApplied(event("A", 1, "reserved", 2, Payload.of(Map.of())));
    var page = changes().read("", MANY);
    clock.pass(Duration.ofSeconds(1));
    decide(2, true);
    applyAll("A");
    var stalls = changes().read(page.next(), MANY).stalls();
    assertThat(outcomes(stalls)).containsExactly(blocked("A1", BlockReason.INVALID_PAYLOAD));
    assertThat(stalls.getFirst().since()).isEqualTo(FIRST.plusSeconds(1));
  }

  @Test
  void aGapThatIsFollowedByAnotherIsToldAgain() {
    givenApplied(step("A", 3));
    var page = changes().read("", MANY);
    givenApplied(step("A", 1));
    assertThat(outcomes(changes().read(page.next(), MANY).stalls()))
        .containsExactly(new StepOutcome.Gap(2));
    assertThat(changes().read("", MANY).stalls()).hasSize(1);
  }

  @Test
  void aFlowThatGoesOnIsNoLongerAmongThoseThatStandStill() {
    givenApplied(step("A", 3));
    givenApplied(step("B", 2));
    givenApplied(step("A", 1), step("A", 2));
    given(step("B", 1));
    applier().apply(new FlowId("B"), 1);
    assertThat(changes().read("", MANY).stalls()).isEmpty();
  }

  @Test
  void aPositionIsNotGivenTwiceAfterAFlowWentOn() {
    givenApplied(step("A", 2));
    var page = changes().read("", MANY);
    givenApplied(step("A", 1));
    givenApplied(step("B", 2));
    assertThat(outcomes(changes().read(page.next(), MANY).stalls()))
        .containsExactly(new StepOutcome.Gap(1));
  }

  @Test
  void flowsThatStandStillComePageByPage() {
    for (var flow : List.of("A", "B", "C")) {
      givenApplied(step(flow, 2));
    }
    List<String> told = new ArrayList<>();
    var page = changes().read("", 2);
    for (; !page.isNothing(); page = changes().read(page.next(), 2)) {
      page.stalls().forEach(stall -> told.add(stall.flowId().value()));
    }
    assertThat(told).containsExactly("A", "B", "C");
  }

  @Test
  void whatIsNoPositionOfThisStoreIsAnsweredFromTheStart() {
    givenApplied(step("A", 1));
    var given = changes().read("", MANY);
    assertThat(given.isFromStart()).isFalse();
    for (var other : List.of("x", "0", "x" + given.next(), given.next() + "1", "a.1.1.1")) {
      var page = changes().read(other, MANY);
      assertThat(page.isFromStart()).as(other).isTrue();
      assertThat(page.applied()).isEqualTo(given.applied());
      assertThat(page.next()).isEqualTo(given.next());
    }
  }

  @Test
  void aPositionIsAWordThatFitsIntoAQuery() {
    assertThat(changes().read("", MANY).next()).matches("[A-Za-z0-9._-]{1,200}");
    givenApplied(step("A", 1), step("A", 3));
    assertThat(changes().read("", MANY).next()).matches("[A-Za-z0-9._-]{1,200}");
  }

  private static List<StepOutcome.Stalled> outcomes(List<Stall> stalls) {
    return stalls.stream().map(Stall::step).toList();
  }

  private static StepOutcome.Stalled blocked(String event, BlockReason reason) {
    return new StepOutcome.Blocked(new EventId(event), 1, reason);
  }

  private static ChangePage nothingAfter(String position) {
    return new ChangePage(
        new LinkedHashMap<>(), List.of(), position, false, Optional.empty(), false, List.of());
  }
}
