package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The events of one database, as deletion sees them. Each write is a short transaction. */
public interface Deletions {
  /** Judges the next events that are older than a time, and deletes nothing. */
  Window look(Place from, Instant before, int limit);

  /** Deletes those of the next events that are older than a time, and that nothing holds. */
  Window delete(Place from, Instant before);

  /** The flows that still have to be erased here, in the order of their IDs. */
  List<FlowId> erasing(Optional<FlowId> after, int limit);

  /** Deletes some of the events before a flow's erasure. */
  Erased erase(FlowId flow);

  /**
   * Removes what is left in the file of flows that have no such events, and ends their erasures.
   */
  void finish(List<FlowId> flows);

  Totals totals();

  /**
   * Some old events.
   *
   * @param due those that nothing holds
   * @param next empty where the walk is over
   * @param newest the highest position in the database
   */
  record Window(
      List<StoredStep> due,
      Map<StoredStep, Hold> held,
      int deleted,
      Optional<Place> next,
      long newest) {}

  /** How many events one transaction deleted, and whether it found none left to delete. */
  record Erased(int deleted, boolean isCleared) {}

  /** What was deleted so far, and what is being erased since when. */
  record Totals(
      long deletedEvents, long startedAtBase, long erasingFlows, Optional<Instant> erasingSince) {}
}
