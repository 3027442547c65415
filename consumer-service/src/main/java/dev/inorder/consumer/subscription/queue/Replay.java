package dev.inorder.consumer.subscription.queue;

import dev.inorder.event.FlowId;
import java.util.List;
import java.util.Optional;

/**
 * The stored events that an operator wants queued again.
 *
 * @param kinds some or all of the subscription's kinds
 */
public record Replay(Optional<FlowId> flow, List<String> kinds, boolean isOnlyMissed) {
  /**
   * What a replay would do.
   *
   * @param late those of the events that precede the event which their flow handled last
   * @param notStored an upper bound for the requested events that are deleted
   * @param isComplete false if counting stopped at its limit
   */
  public record Plan(long events, long late, long notStored, boolean isComplete) {
    public static final Plan NOTHING = new Plan(0, 0, 0, true);

    public Plan plus(Plan other) {
      return new Plan(
          events + other.events,
          late + other.late,
          notStored + other.notStored,
          isComplete && other.isComplete);
    }

    public boolean isEmpty() {
      return events == 0 && isComplete;
    }
  }

  /** The selection in words, for the audit log. */
  public String describe() {
    return (isOnlyMissed ? "missed events of " : "events of ")
        + String.join(" ", kinds)
        + flow.map(id -> " in flow " + id).orElse("");
  }
}
