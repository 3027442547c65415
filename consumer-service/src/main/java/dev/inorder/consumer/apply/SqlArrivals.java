package dev.inorder.consumer.apply;

import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.store.ProjectionDataTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies events in the transaction that accepts them, if each is simply its flow's next. Whatever
 * else can happen to an event is left to {@link SqlApplier}, and so are its successors.
 */
public final class SqlArrivals {
  private final Transaction tx;
  private final FlowTypeTable.Lookup types;
  private final Map<FlowId, Projection> stored;
  private final Map<FlowId, Projection> moved = new HashMap<>();
  private final Map<FlowId, List<Event>> events = new LinkedHashMap<>();
  private final List<InboxEntry> entries = new ArrayList<>();
  private final List<StepOutcome.Applied> steps = new ArrayList<>();
  private final ByteBudget mergedData = new ByteBudget();
  private @Nullable Map<FlowId, Long> mergedSizes;

  SqlArrivals(Transaction tx, FlowTypeTable.Lookup types, Map<FlowId, Projection> stored) {
    this.tx = tx;
    this.types = types;
    this.stored = stored;
  }

  /** Returns whether {@link #write} will apply an event that was just accepted. */
  public boolean offer(Event event, InboxEntry entry) {
    var id = event.flowId();
    var flow = moved.getOrDefault(id, start(id));
    if (event.seq() != flow.nextSeq()
        || event.kind().isReserved()
        || flow.standing().equals(FlowType.UNKNOWN_STATE)
        || !(flow.decide(Optional.of(event), /* hasLater= */ false, Set.of(), types::of)
            instanceof StepOutcome.Applied step)
        || !fitsBudget(event)) {
      return false;
    }
    moved.put(id, step.moved());
    events.computeIfAbsent(id, ignored -> new ArrayList<>()).add(event);
    entries.add(entry);
    steps.add(step);
    return true;
  }

  /** Writes the projections and effects. The caller announces the round once it has committed. */
  public ApplyEvent.Round write(Instant now) {
    if (!steps.isEmpty()) {
      ProjectionTable.move(
          tx, moved.values().stream().collect(toMap(to -> start(to.flowId()), to -> to)));
      events.values().forEach(ofFlow -> SqlApplier.keepTyped(tx, ofFlow, types));
      SqlApplier.keepEffects(tx, steps, now);
    }
    var runs =
        events.values().stream().map(ofFlow -> new ApplyRun(ofFlow.size(), new StepOutcome.Idle()));
    return new ApplyEvent.Round(now, runs.toList(), entries, List.of(), 0);
  }

  public List<Effect> effects() {
    return steps.stream().map(StepOutcome.Applied::effect).toList();
  }

  private Projection start(FlowId flow) {
    return stored.getOrDefault(flow, Projection.unknown(flow));
  }

  /** A page limits its events, but not the merged data that they make the transaction rewrite. */
  private boolean fitsBudget(Event event) {
    if (moved.containsKey(event.flowId()) || !types.of(event.kind()).orElseThrow().merges()) {
      return true;
    }
    if (mergedSizes == null) {
      mergedSizes = ProjectionDataTable.sizes(tx, stored.values());
    }
    mergedData.spend(mergedSizes.getOrDefault(event.flowId(), 0L));
    return !mergedData.isExceeded();
  }
}
