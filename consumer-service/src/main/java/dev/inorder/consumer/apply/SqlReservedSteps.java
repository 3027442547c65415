package dev.inorder.consumer.apply;

import static java.util.stream.Collectors.toSet;

import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.store.ProjectionDataTable;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Applies bases and erasures, for {@link SqlApplier}. */
final class SqlReservedSteps {
  private static final String UNWANTED = "SELECT seq FROM flow_start WHERE flow_id = ?";

  private SqlReservedSteps() {}

  /** An erasure is noted for the deletion loop, which has it applied when the payloads are gone. */
  static StepOutcome erasure(Transaction tx, Projection flow, Event event, Instant now) {
    if (ErasureTable.find(tx, flow.flowId())
        .filter(known -> known.seq() == event.seq() && known.isDone())
        .isPresent()) {
      return flow.erase(event);
    }
    ErasureTable.begin(tx, event, now);
    return new StepOutcome.Erasing();
  }

  static StepOutcome base(Snapshot view, Projection flow, Event event, Optional<FlowType> rules) {
    long unwanted =
        flow.lastSeq() == 0
            ? 0
            : view.find(UNWANTED, row -> row.integer(1), flow.flowId().value()).orElse(0L);
    return flow.jump(event, Base.of(event).orElseThrow(), unwanted, rules);
  }

  /**
   * Gives up the merged data of flows that have skipped deleted events, and returns how many began
   * so.
   */
  static int skipped(
      Transaction tx, List<Projection> starts, List<Effect> effects, FlowTypeTable.Lookup types) {
    var bases = effects.stream().filter(effect -> effect.kind().isBase()).toList();
    bases.stream()
        .filter(base -> types.of(base.kind()).filter(FlowType::merges).isPresent())
        .forEach(base -> ProjectionDataTable.abandon(tx, base.flowId()));
    var flows = bases.stream().map(Effect::flowId).collect(toSet());
    int started =
        (int)
            starts.stream()
                .filter(flow -> flow.lastSeq() == 0 && flows.contains(flow.flowId()))
                .count();
    if (started > 0) {
      DeletionTable.startedAtBase(tx, started);
    }
    return started;
  }
}
