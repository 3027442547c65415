package dev.inorder.consumer.upstream.parking;

import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import java.util.List;
import java.util.Optional;

/** The parked flows of one source. Each method is one whole transaction. */
public interface Parking {
  Optional<Parked> find(FlowId flow);

  List<Parked> list(Optional<FlowId> after, int limit);

  /**
   * Keeps this inbox's own event, passes over the producer's, and stops comparing the flow's
   * history.
   */
  Intervention.Outcome acknowledge(FlowId flow, Intervention request);
}
