package dev.inorder.consumer.inspect;

import static dev.inorder.consumer.Samples.AMOUNT;
import static dev.inorder.consumer.Samples.history;
import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.stepOfSchema2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.StoreContract;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.consumer.model.FlowProgress.Next;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.BlockReason;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Progress;
import dev.inorder.event.Standing;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What every store of projections and effects must show. */
public abstract class ProjectionsContract extends StoreContract {
  private static final ProjectionStore.Filter ALL =
      new ProjectionStore.Filter(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  private static final Optional<Instant> NEVER = Optional.empty();

  @Test
  void listsBySeqIgnoreTheOrderOfArrival() {
    givenApplied(step("A", 3), step("B", 2), step("A", 2), step("A", 1));
    var flow = new FlowId("A");
    assertThat(inbox().listBySeq(flow, 1, 9)).extracting(InboxEntry::seq).containsExactly(2L, 3L);
    assertThat(inbox().listBySeq(flow, 1, 1)).extracting(InboxEntry::seq).containsExactly(2L);
    assertThat(projections().effectsBySeq(flow, 1, 1)).extracting(Effect::seq).containsExactly(2L);
  }

  @Test
  void aFlowOfWhichNothingCameIsUnknown() {
    assertThat(progress("A")).isEmpty();
  }

  @Test
  void aFlowOfWhichNothingIsAppliedIsNew() {
    given(step("A", 1));
    assertThat(progress("A"))
        .contains(
            new FlowProgress(
                Projection.unknown(new FlowId("A")), new Next.Ready(), NEVER, Optional.empty()));
  }

  @Test
  void aFlowWithNothingMoreIsIdle() {
    givenApplied(step("A", 1), step("A", 2));
    assertThat(progress("A"))
        .contains(new FlowProgress(confirmed("A"), new Next.Idle(), NEVER, Optional.empty()));
  }

  @Test
  void aFlowWhoseNextStepIsHereIsReady() {
    givenApplied(step("A", 1), step("A", 2));
    given(step("A", 3));
    assertThat(progress("A"))
        .contains(new FlowProgress(confirmed("A"), new Next.Ready(), NEVER, Optional.empty()));
  }

  @Test
  void aFlowWhoseNextStepIsMissingHasAGapWhetherOrNotItWasTried() {
    given(step("A", 3), step("A", 2));
    assertThat(progress("A").orElseThrow().next()).isEqualTo(new Next.Gap(1));
    given(step("A", 1));
    applier().apply(new FlowId("A"), 1);
    assertThat(progress("A").orElseThrow().next()).isEqualTo(new Next.Ready());
    givenApplied(step("B", 1), step("B", 3));
    assertThat(progress("B").orElseThrow().next()).isEqualTo(new Next.Gap(2));
  }

  @Test
  void aFlowIsBlockedOnceItsNextStepWasTriedAndFoundSo() {
    given(step("A", 1), stepOfSchema2("A", 2), step("A", 3));
    applier().apply(new FlowId("A"), 1);
    assertThat(progress("A").orElseThrow().next()).isEqualTo(new Next.Ready());
    applyAll("A");
    var step = new StepOutcome.Blocked(new EventId("A2"), 2, BlockReason.UNSUPPORTED_SCHEMA);
    assertThat(progress("A").orElseThrow().next())
        .isEqualTo(new Next.Blocked(step, Optional.empty()));
  }

  @Test
  void aFlowThatStandsStillSaysSinceWhenOnceItWasLookedAt() {
    var now = Optional.of(clock.instant().truncatedTo(ChronoUnit.MILLIS));
    given(step("gap", 3), stepOfSchema2("blocked", 1));
    assertThat(since("gap")).isEmpty();
    applyAll("gap");
    applyAll("blocked");
    clock.pass(Duration.ofDays(1));
    assertThat(since("gap")).isEqualTo(now);
    assertThat(since("blocked")).isEqualTo(now);
    given(step("gap", 1));
    assertThat(since("gap")).isEmpty();
  }

  @Test
  void theListHasEveryFlowOnceInTheOrderOfItsId() {
    givenOneOfEach();
    assertThat(listed(ALL, "", MANY))
        .containsExactly("blocked", "done", "gap", "new-blocked", "new-gap", "new-ready", "ready");
    assertThat(listed(ALL, "", 3)).containsExactly("blocked", "done", "gap");
    assertThat(listed(ALL, "gap", 2)).containsExactly("new-blocked", "new-gap");
    assertThat(listed(ALL, "h", 1)).containsExactly("new-blocked");
    assertThat(listed(ALL, "ready", 5)).isEmpty();
  }

  @Test
  void theListShowsEachProgress() {
    givenOneOfEach();
    assertThat(listed(Progress.IDLE)).containsExactly("done");
    assertThat(listed(Progress.READY)).containsExactly("new-ready", "ready");
    assertThat(listed(Progress.GAP)).containsExactly("gap", "new-gap");
    assertThat(listed(Progress.BLOCKED)).containsExactly("blocked", "new-blocked");
  }

  @Test
  void theListShowsEachState() {
    givenOneOfEach();
    assertThat(listed(state("new"), "", MANY))
        .containsExactly("new-blocked", "new-gap", "new-ready");
    assertThat(listed(state("reserved"), "", MANY)).containsExactly("blocked", "gap", "ready");
    assertThat(listed(state("released"), "", MANY)).containsExactly("done");
    assertThat(listed(state("confirmed"), "", MANY)).isEmpty();
  }

  @Test
  void flowFilterListsOnlyThatFlow() {
    givenOneOfEach();
    for (var flow : listed(ALL, "", MANY)) {
      assertThat(listed(flow(flow, Optional.empty()), "", MANY)).containsExactly(flow);
    }
    assertThat(listed(flow("new", Optional.empty()), "", MANY)).isEmpty();
  }

  @Test
  void flowFilterCombinesWithOtherFiltersAndTheCursor() {
    givenOneOfEach();
    assertThat(listed(flow("gap", Optional.of(Progress.GAP)), "", MANY)).containsExactly("gap");
    assertThat(listed(flow("gap", Optional.of(Progress.IDLE)), "", MANY)).isEmpty();
    assertThat(listed(flow("gap", Optional.empty()), "done", MANY)).containsExactly("gap");
    assertThat(listed(flow("gap", Optional.empty()), "gap", MANY)).isEmpty();
    assertThat(listed(flow("gap", Optional.empty()), "ready", MANY)).isEmpty();
  }

  @Test
  void prefixFilterListsTheFlowOfThatIdAndLongerOnes() {
    givenOneOfEach();
    given(step("new", 1));
    assertThat(listed(prefix("new", Optional.empty()), "", MANY))
        .containsExactly("new", "new-blocked", "new-gap", "new-ready");
    assertThat(listed(prefix("new", Optional.empty()), "done", 1)).containsExactly("new");
    assertThat(listed(prefix("new", Optional.empty()), "new", 1)).containsExactly("new-blocked");
    assertThat(listed(prefix("new", Optional.of(Progress.GAP)), "", MANY))
        .containsExactly("new-gap");
    assertThat(listed(prefix("do", Optional.empty()), "", MANY)).containsExactly("done");
    assertThat(listed(prefix("e", Optional.empty()), "", MANY)).isEmpty();
  }

  @Test
  void theListShowsWhatIsOfBothAProgressAndAState() {
    givenOneOfEach();
    var newGaps =
        new ProjectionStore.Filter(
            Optional.empty(),
            Optional.of(Progress.GAP),
            Optional.of("new"),
            Optional.empty(),
            Optional.empty());
    assertThat(listed(newGaps, "", MANY)).containsExactly("new-gap");
    var idleNew =
        new ProjectionStore.Filter(
            Optional.empty(),
            Optional.of(Progress.IDLE),
            Optional.of("new"),
            Optional.empty(),
            Optional.empty());
    assertThat(listed(idleNew, "", MANY)).isEmpty();
  }

  @Test
  void whatTheListShowsIsWhatIsFoundOneByOne() {
    givenOneOfEach();
    for (var flow : projections().list(ALL, Optional.empty(), MANY)) {
      assertThat(progress(flow.projection().flowId().value())).contains(flow);
    }
  }

  @Test
  void whatIsWantedIsFoundBehindManyThatAreNot() {
    given(IntStream.range(0, 1_100).mapToObj(i -> step("f%04d".formatted(i), 1)).toList());
    given(step("g", 2));
    givenApplied(step("h", 1));
    assertThat(listed(Progress.GAP)).containsExactly("g");
    assertThat(listed(Progress.IDLE)).containsExactly("h");
    assertThat(listed(ALL, "f1097", MANY)).containsExactly("f1098", "f1099", "g", "h");
    assertThat(listed(ALL, "", 1_050)).hasSize(1_050).endsWith("f1049");
    assertThat(listed(prefix("f0", Optional.empty()), "", 1_050)).hasSize(1_000).endsWith("f0999");
  }

  @Test
  void effectsAreShownInTheirOrderOneFlowOrAll() {
    givenApplied(step("B", 1), step("A", 1), step("A", 2), step("B", 2));
    assertThat(effectIds()).containsExactly("B1", "B2", "A1", "A2");
    var ofA = projections().effects(Optional.of(new FlowId("A")), 0, MANY);
    assertThat(ids(ofA)).containsExactly("A1", "A2");
    assertThat(projections().effects(Optional.of(new FlowId("C")), 0, MANY)).isEmpty();
  }

  @Test
  void effectsGoOnBehindAPosition() {
    givenApplied(step("B", 1), step("A", 1), step("A", 2), step("B", 2));
    var first = projections().effects(Optional.empty(), 0, 3);
    assertThat(ids(first)).containsExactly("B1", "B2", "A1");
    var rest = projections().effects(Optional.empty(), first.getLast().position(), 3);
    assertThat(ids(rest)).containsExactly("A2");
    assertThat(projections().effects(Optional.empty(), rest.getLast().position(), 3)).isEmpty();
    var ofA = Optional.of(new FlowId("A"));
    assertThat(ids(projections().effects(ofA, first.getLast().position(), 3)))
        .containsExactly("A2");
  }

  private void givenOneOfEach() {
    givenApplied(step("done", 1), step("done", 2), step("done", 3));
    givenApplied(step("gap", 1), step("gap", 3));
    givenApplied(step("blocked", 1), stepOfSchema2("blocked", 2));
    givenApplied(step("ready", 1));
    given(step("ready", 2), step("new-ready", 1), step("new-gap", 2));
    givenApplied(stepOfSchema2("new-blocked", 1));
  }

  private Optional<Instant> since(String flow) {
    return progress(flow).orElseThrow().since();
  }

  private List<String> listed(Progress progress) {
    return listed(
        new ProjectionStore.Filter(
            Optional.empty(),
            Optional.of(progress),
            Optional.empty(),
            Optional.empty(),
            Optional.empty()),
        "",
        MANY);
  }

  private List<String> listed(ProjectionStore.Filter filter, String after, int limit) {
    return projections().list(filter, FlowId.parse(after), limit).stream()
        .map(flow -> flow.projection().flowId().value())
        .toList();
  }

  private static ProjectionStore.Filter flow(String id, Optional<Progress> progress) {
    return new ProjectionStore.Filter(
        Optional.of(new FlowId(id)),
        progress,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static ProjectionStore.Filter prefix(String prefix, Optional<Progress> progress) {
    return new ProjectionStore.Filter(
        Optional.empty(), progress, Optional.empty(), Optional.empty(), FlowId.parse(prefix));
  }

  private static ProjectionStore.Filter state(String state) {
    return new ProjectionStore.Filter(
        Optional.empty(), Optional.empty(), Optional.of(state), Optional.empty(), Optional.empty());
  }

  private static Projection confirmed(String flow) {
    var standing = new Standing("confirmed", AMOUNT);
    return new Projection(
        new FlowId(flow),
        2,
        standing,
        history(List.of(step(flow, 1), step(flow, 2))),
        Optional.empty());
  }

  private static List<String> ids(List<Effect> effects) {
    return effects.stream().map(Effect::eventId).map(EventId::value).toList();
  }
}
