package dev.inorder.consumer.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.ApplyRun.Unfinished;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.ApplyWord;
import dev.inorder.event.BlockReason;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManualApplierTest {
  private static final ApplyRun.Stop GAP = new StepOutcome.Gap(1);
  private static final ApplyRun.Stop BLOCKED =
      new StepOutcome.Blocked(new EventId("A1"), 1, BlockReason.UNKNOWN_KIND);

  private final FakeLedger ledger = new FakeLedger();
  private final ManualApplier applying = new ManualApplier(ledger, ledger);

  @Test
  void oneFlowIsAppliedToItsEnd() {
    ledger.add("A", 200);
    var run = applying.apply(new FlowId("A"), ManualApplier.MOST_STEPS);
    assertThat(run.applied()).isEqualTo(200);
    assertThat(run.stopped().word()).isEqualTo(ApplyWord.IDLE);
  }

  @Test
  void aLongRunIsManyTransactionsThatAddUpToItsLimit() {
    ledger.add("A", 200);
    var run = applying.apply(new FlowId("A"), 150);
    assertThat(run).isEqualTo(new ApplyRun(150, new ApplyRun.Limit()));
    assertThat(ledger.left("A")).isEqualTo(50);
    assertThat(ledger.turns()).extracting(FakeLedger.Turn::most).containsExactly(64, 64, 22);
  }

  @Test
  void allFlowsAreAppliedInTheOrderOfTheirIds() {
    Stream.of("C", "A", "B").forEach(flow -> ledger.add(flow, 2));
    var run = applying.applyAll(ManualApplier.MOST_STEPS);
    assertThat(run).isEqualTo(new ApplyRun.RunOverAll(6, ApplyWord.IDLE, List.of()));
    assertThat(ledger.turns()).extracting(FakeLedger.Turn::flow).containsExactly("A", "B", "C");
  }

  @Test
  void stepsRunOutInTheMiddleOfAFlow() {
    Stream.of("A", "B", "C").forEach(flow -> ledger.add(flow, 2));
    var run = applying.applyAll(3);
    assertThat(run.applied()).isEqualTo(3);
    assertThat(run.stopped()).isEqualTo(ApplyWord.LIMIT);
    assertThat(run.unfinished()).extracting(Unfinished::flow).containsExactly(new FlowId("B"));
    assertThat(ledger.left()).isEqualTo(3);
  }

  @Test
  void aFlowThatIsStuckIsListedAndHoldsUpNoOther() {
    ledger.stickAt("A", GAP);
    ledger.add("B", 1);
    ledger.stickAt("C", BLOCKED);
    ledger.add("D", 1);
    var run = applying.applyAll(ManualApplier.MOST_STEPS);
    assertThat(run.applied()).isEqualTo(2);
    assertThat(run.stopped()).isEqualTo(ApplyWord.BLOCKED);
    assertThat(run.unfinished())
        .containsExactly(
            new Unfinished(new FlowId("A"), new ApplyRun(0, GAP)),
            new Unfinished(new FlowId("C"), new ApplyRun(0, BLOCKED)));
  }

  @Test
  void theListOfStuckFlowsIsBoundedAndTheWordCountsThemAll() {
    IntStream.range(0, 501).forEach(i -> ledger.stickAt("f%03d".formatted(i), GAP));
    ledger.stickAt("g", BLOCKED);
    ledger.add("h", 1);
    var run = applying.applyAll(ManualApplier.MOST_STEPS);
    assertThat(run.unfinished()).hasSize(500);
    assertThat(run.stopped()).isEqualTo(ApplyWord.BLOCKED);
    assertThat(run.applied()).isEqualTo(1);
  }

  @Test
  void nothingToApplyIsIdle() {
    assertThat(applying.applyAll(1))
        .isEqualTo(new ApplyRun.RunOverAll(0, ApplyWord.IDLE, List.of()));
  }
}
