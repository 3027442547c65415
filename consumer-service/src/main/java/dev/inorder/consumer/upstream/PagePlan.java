package dev.inorder.consumer.upstream;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.FlowEnd;
import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What is to become of a page's events. Each is either given to the inbox, or is not needed, or
 * belongs to a flow that is parked at or before it, so the cursor can always move on.
 *
 * @param received the entries to give to the inbox
 * @param conflictTimes see {@link Provenance}
 * @param starts the last seq before the first wanted event, of flows that are read from now
 * @param ends where each flow ends once the inbox has its events
 */
record PagePlan(
    List<Feed.Entry> received,
    Map<EventId, Instant> conflictTimes,
    List<FlowSeq> starts,
    Map<FlowId, FlowEnd> ends,
    Map<FlowId, ParkedFlow> parked) {
  PagePlan() {
    this(new ArrayList<>(), new HashMap<>(), new ArrayList<>(), new HashMap<>(), new HashMap<>());
  }

  List<Event> events() {
    return received.stream().map(entry -> entry.event().orElseThrow()).toList();
  }

  Map<EventId, EventContext> contexts() {
    Map<EventId, EventContext> contexts = new HashMap<>();
    received.forEach(entry -> contexts.put(entry.event().orElseThrow().eventId(), entry.context()));
    return contexts;
  }

  Provenance provenance() {
    Map<Event, Signature> voided = new LinkedHashMap<>();
    received.forEach(
        entry -> entry.voided().ifPresent(by -> voided.put(entry.event().orElseThrow(), by)));
    return Provenance.ofPage(voided, conflictTimes);
  }

  /** The lowest seq counts, because the flow is fetched again from there. */
  void park(ParkedFlow flow) {
    parked.merge(flow.flow(), flow, (one, other) -> other.seq() < one.seq() ? other : one);
  }
}
