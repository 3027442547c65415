package dev.inorder.flowtypes.retention;

import dev.inorder.event.Base;
import java.util.List;
import java.util.Optional;

/**
 * The oldest events of one flow, which are deleted together.
 *
 * @param fromSeq the seq of the flow's earlier base, or 0
 * @param base where the flow stands after them
 * @param isFinished whether they end a flow that has reached a final state
 */
public record Cut(long fromSeq, List<StoredStep> steps, Base base, boolean isFinished) {
  public StoredStep last() {
    return steps.getLast();
  }

  /** A finished flow's own row has the same hash, which is most of what a base would take. */
  public Optional<String> storedHistory() {
    return base.history().digest().filter(ignored -> !isFinished && !base.isErased());
  }
}
