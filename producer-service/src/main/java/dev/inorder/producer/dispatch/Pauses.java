package dev.inorder.producer.dispatch;

import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;

/** The flows that wait after a failure. */
final class Pauses {
  private final PriorityQueue<Wait> waiting =
      new PriorityQueue<>(Comparator.comparing(Wait::until));

  private record Wait(FlowId flow, Instant until) {}

  void begin(FlowId flow, Instant until) {
    waiting.add(new Wait(flow, until));
  }

  /** The flows whose waits are over; each is told once. */
  List<FlowId> over(Instant now) {
    List<FlowId> over = new ArrayList<>();
    while (!waiting.isEmpty() && !waiting.peek().until().isAfter(now)) {
      over.add(waiting.remove().flow());
    }
    return over;
  }

  /** When the next wait will be over. */
  Optional<Instant> next() {
    return Optional.ofNullable(waiting.peek()).map(Wait::until);
  }
}
