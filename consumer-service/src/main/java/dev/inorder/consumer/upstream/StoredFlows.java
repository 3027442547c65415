package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.Projection;
import dev.inorder.event.FlowId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What the inbox already has of a page's flows. */
final class StoredFlows {
  final Map<FlowId, Projection> projections = new HashMap<>();
  final Set<FlowId> parked = new HashSet<>();

  /** The flows that have events which are accepted and not applied. */
  final Set<FlowId> unapplied = new HashSet<>();

  /** The last seq of each flow at which an operator has acknowledged a conflict. */
  final Map<FlowId, Long> acknowledged = new HashMap<>();

  boolean isApplied(FlowId flow, long seq) {
    var projection = projections.get(flow);
    return projection != null && seq <= projection.lastSeq();
  }
}
