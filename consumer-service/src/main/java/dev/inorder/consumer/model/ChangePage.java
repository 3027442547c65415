package dev.inorder.consumer.model;

import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Mark;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * A page of the progress feed: the changes after a position.
 *
 * @param applied how far each flow is applied, as far as this page goes
 * @param stalls flows that have stalled, where they still do
 * @param next the position behind this page
 * @param hasMore whether there is more behind it now
 * @param latest the latest mark that came with events, if any came with one
 * @param isFromStart whether a position was given that is not of this store, and this page is the
 *     first of all
 * @param interventions the voids and evictions
 */
public record ChangePage(
    SequencedMap<FlowId, AppliedPrefix> applied,
    List<Stall> stalls,
    String next,
    boolean hasMore,
    Optional<Mark> latest,
    boolean isFromStart,
    List<Intervened> interventions) {

  /** A void or an eviction, and whether its flow is stalled now. */
  public record Intervened(OperatorAction act, boolean isStalled) {}

  /** Up to which seq a flow is applied, and what its steps were. */
  public record AppliedPrefix(long seq, History history) {}

  /** Whether it says no more than the page before it. */
  public boolean isNothing() {
    return applied.isEmpty() && stalls.isEmpty() && interventions.isEmpty() && !isFromStart;
  }
}
