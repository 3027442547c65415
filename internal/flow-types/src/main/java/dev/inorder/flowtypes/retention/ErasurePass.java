package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** One pass over the flows that are being erased, a few transactions at a time. */
final class ErasurePass {
  /** Flows that are finished together, since SQLite's file is swept once for all of them. */
  private static final int FLOWS = 10_000;

  private final Deletions deletions;
  private final Deque<FlowId> left;
  private final Optional<FlowId> last;
  private final List<FlowId> cleared = new ArrayList<>();
  private boolean wasHeld;

  ErasurePass(Deletions deletions, Optional<FlowId> after) {
    this.deletions = deletions;
    this.left = new ArrayDeque<>(deletions.erasing(after, FLOWS));
    this.last = left.size() == FLOWS ? Optional.of(left.getLast()) : Optional.empty();
  }

  boolean hasNext() {
    return !left.isEmpty();
  }

  /** Works on the next flow, and returns how many events that deleted. */
  int next() {
    var flow = left.removeFirst();
    var erased = deletions.erase(flow);
    wasHeld = !erased.isCleared() && erased.deleted() == 0;
    if (erased.isCleared()) {
      cleared.add(flow);
    } else if (erased.deleted() > 0) {
      left.addLast(flow);
    }
    return erased.deleted();
  }

  /** Whether {@link #next} could do nothing for its flow. */
  boolean wasHeld() {
    return wasHeld;
  }

  /** Ends the erasures of the flows that have nothing left, and returns those. */
  List<FlowId> finish() {
    if (!cleared.isEmpty()) {
      deletions.finish(cleared);
    }
    return cleared;
  }

  /** Where the next pass starts, if this one left flows out. */
  Optional<FlowId> last() {
    return last;
  }
}
