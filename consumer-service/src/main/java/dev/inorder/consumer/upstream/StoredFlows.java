package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.Projection;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What the inbox already has of a page's flows, events and kinds. */
final class StoredFlows {
  final Map<FlowId, Projection> projections = new HashMap<>();
  final Set<FlowId> parked = new HashSet<>();
  final Set<FlowId> stalled = new HashSet<>();

  /** The flows that have events which are accepted and not applied. */
  final Set<FlowId> unapplied = new HashSet<>();

  /** The last seq of each flow at which an operator has acknowledged a conflict. */
  final Map<FlowId, Long> acknowledged = new HashMap<>();

  /** The digest of the flow type, for each kind that has had an event. */
  final Map<Kind, String> usedKinds = new HashMap<>();

  /** Whether a stored event may have the ID of one in the page. */
  boolean hasKnownId;

  boolean isApplied(FlowId flow, long seq) {
    var projection = projections.get(flow);
    return projection != null && seq <= projection.lastSeq();
  }

  /** Whether no stored event can have the ID or the seq of one of these events of the page. */
  boolean areNew(List<Event> events) {
    return !hasKnownId
        && unapplied.isEmpty()
        && events.stream().noneMatch(event -> isApplied(event.flowId(), event.seq()));
  }

  /** Whether the flow has neither waiting events nor a stall, both of which need the apply loop. */
  boolean isIdle(FlowId flow) {
    return !unapplied.contains(flow) && !stalled.contains(flow);
  }
}
