package dev.inorder.consumer.inspect;

import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.stepOfSchema2;
import static dev.inorder.consumer.Samples.steps;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.StoreContract;
import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.event.BlockReason;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What every store's overview must do. */
public abstract class OverviewContract extends StoreContract {

  @Test
  void anEmptyStoreHasNothing() {
    assertThat(overview().totals())
        .isEqualTo(
            new InboxTotals(
                0, 0, Optional.empty(), Optional.empty(), 0, Optional.empty(), Map.of()));
  }

  @Test
  void eventsAndWhatStandsStillAreCounted() {
    givenApplied(steps("A").get(0), step("A", 2), step("A", 3));
    givenApplied(step("B", 2), step("B", 3), stepOfSchema2("C", 1));
    given(step("D", 1));
    var totals = overview().totals();
    assertThat(totals.accepted()).isEqualTo(7);
    assertThat(totals.applied()).isEqualTo(3);
    assertThat(totals.toApply()).isEqualTo(4);
    assertThat(totals.gapFlows()).isEqualTo(1);
    assertThat(totals.oldestGap()).contains(clock.instant().truncatedTo(ChronoUnit.MILLIS));
    assertThat(totals.blocked()).isEqualTo(Map.of(BlockReason.UNSUPPORTED_SCHEMA, 1L));
    assertThat(totals.blockedFlows()).isEqualTo(1);
  }

  @Test
  void theOldestToApplyIsTheOneThatCameFirstWhateverItsFlow() {
    given(step("Z", 1));
    clock.pass(Duration.ofMinutes(1));
    var second = clock.instant().toEpochMilli();
    given(step("M", 1));
    clock.pass(Duration.ofMinutes(1));
    given(step("A", 1));
    applyAll("Z");
    assertThat(overview().totals().oldestToApply().orElseThrow().toEpochMilli()).isEqualTo(second);
    applyAll("M");
    applyAll("A");
    assertThat(overview().totals().oldestToApply()).isEmpty();
  }
}
