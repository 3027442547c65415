package dev.inorder.consumer.apply;

import dev.inorder.consumer.model.Projection;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What {@link SqlArrivals} has last written, so that it can decide on the next events without a
 * query. Others may have changed any of it, so a transaction must check what it takes from here.
 */
public final class RecentFlows {
  private static final int FLOWS = 2_000;

  /** A stream can have any number of kinds. */
  private static final int KINDS = 10_000;

  /** Larger merged data is read again. */
  private static final int DATA_CHARACTERS = 2_000;

  private final SequencedMap<FlowId, Flow> flows = new LinkedHashMap<>();

  /** The digest of the flow type, for kinds that have had an event. */
  private final Map<Kind, String> usedKinds = new HashMap<>();

  /** A flow's projection, and its merged data if that is known. */
  record Flow(Projection projection, Optional<String> data) {}

  public void clear() {
    flows.clear();
    usedKinds.clear();
  }

  boolean isEmpty() {
    return flows.isEmpty();
  }

  Optional<Flow> find(FlowId id) {
    return Optional.ofNullable(flows.get(id));
  }

  Optional<String> digestIfUsed(Kind kind) {
    return Optional.ofNullable(usedKinds.get(kind));
  }

  void putUsed(Kind kind, String digest) {
    if (usedKinds.size() >= KINDS) {
      usedKinds.clear();
    }
    usedKinds.put(kind, digest);
  }

  void put(Projection flow, Optional<String> data) {
    flows.putLast(
        flow.flowId(), new Flow(flow, data.filter(text -> text.length() <= DATA_CHARACTERS)));
    if (flows.size() > FLOWS) {
      flows.pollFirstEntry();
    }
  }
}
