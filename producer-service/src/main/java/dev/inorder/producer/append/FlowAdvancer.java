package dev.inorder.producer.append;

import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.AdvanceOutcome.BacklogFull;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.AdvanceOutcome.Restored;
import java.util.List;
import java.util.function.Consumer;

/**
 * Advances flows, unless the backlog is full or the producer was restored.
 *
 * @param outcomes told of the outcomes of each request once they are on disk
 */
public record FlowAdvancer(
    Flows.Writer flows,
    Backlog backlog,
    RestoreDetector recovery,
    Consumer<List<AdvanceOutcome>> outcomes) {
  /** The outcomes in the order of the requests, which are all done by one transaction. */
  public List<AdvanceOutcome> advance(List<Advance> requests) {
    if (recovery.isRestored() && !requests.isEmpty()) {
      var answered = answerKnown(requests);
      outcomes.accept(answered);
      return answered;
    }
    return commit(requests);
  }

  public boolean isRestored() {
    return recovery.isRestored();
  }

  /** Commits even if the producer was restored, to recover events that the consumer already has. */
  public List<AdvanceOutcome> recommit(List<Advance> requests) {
    recovery.awaitRecommits();
    return commit(requests);
  }

  private List<AdvanceOutcome> commit(List<Advance> requests) {
    if (requests.isEmpty()) {
      return List.of();
    }
    int room = backlog.enter(requests.size());
    List<AdvanceOutcome> done = List.of();
    try {
      done = flows.advance(requests, room);
    } finally {
      // Gives the room back that was not needed.
      backlog.leave(
          room - Math.toIntExact(done.stream().filter(Committed.class::isInstance).count()));
    }
    outcomes.accept(done);
    return done;
  }

  /** With no capacity nothing is committed, but a retry still gets its earlier result. */
  private List<AdvanceOutcome> answerKnown(List<Advance> requests) {
    return flows.advance(requests, 0).stream()
        .map(outcome -> outcome instanceof BacklogFull ? new Restored() : outcome)
        .toList();
  }
}
