package dev.inorder.consumer.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.StoreContract;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What every store of what was done by hand must do. */
public abstract class OperatorActionsContract extends StoreContract {
  private static final Instant NOW = Instant.parse("2026-12-01T04:22:17.412Z");
  private static final Signature ANNA = new Signature("anna", "it is repaired");
  private static final FlowId A = new FlowId("A");

  @Test
  void theNewestComesFirst() {
    acts().applying(A, ANNA, NOW);
    schemas().support(2, true, Optional.of(ANNA), NOW);
    schemas().support(2, false, Optional.of(new Signature("ben", "too early")), NOW.plusSeconds(1));
    decide(1, true);
    assertThat(acts().list(Optional.empty(), Long.MAX_VALUE, 9))
        .containsExactly(
            new OperatorAction(
                3,
                NOW.plusSeconds(1),
                What.END_SCHEMA_SUPPORT,
                Optional.empty(),
                Optional.of(2),
                new Signature("ben", "too early"),
                Optional.empty(),
                Optional.empty()),
            new OperatorAction(
                2,
                NOW,
                What.SUPPORT_SCHEMA,
                Optional.empty(),
                Optional.of(2),
                ANNA,
                Optional.empty(),
                Optional.empty()),
            new OperatorAction(
                1,
                NOW,
                What.APPLY,
                Optional.of(A),
                Optional.empty(),
                ANNA,
                Optional.empty(),
                Optional.empty()));
    assertThat(positions(Optional.empty(), 3, 1)).containsExactly(2L);
  }

  @Test
  void whatWasDoneToOneFlowIsFound() {
    List.of("A", "B", "A", "C").forEach(flow -> acts().applying(new FlowId(flow), ANNA, NOW));
    assertThat(positions(Optional.of(A), Long.MAX_VALUE, 9)).containsExactly(3L, 1L);
    assertThat(positions(Optional.of(A), 3, 9)).containsExactly(1L);
  }

  private List<Long> positions(Optional<FlowId> flow, long before, int limit) {
    return acts().list(flow, before, limit).stream().map(OperatorAction::position).toList();
  }
}
