package dev.inorder.producer.progress;

import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.Set;

/** What the consumer has applied, as far as it has told. Each method is one whole transaction. */
public interface AppliedLedger {

  Position position();

  /** Whether there are typed flows, and the consumer has not announced that it accepts them. */
  boolean awaitsCapability();

  /** Whether the relay and its consumer have announced that they know erasures and bases. */
  boolean acceptsDeletions();

  /** Whether there may be some to send, and one of the two is known to be too old. */
  boolean defersDeletions();

  /**
   * Up to where the consumer's changes are kept.
   *
   * @param text the consumer's own word for it; empty before the first
   * @param isRefilling whether {@link #keep} has more to do, also where nothing changed
   */
  record Position(String text, boolean isRefilling) {}

  /**
   * Keeps changes that were asked for from {@link #position()}; any others are left out, since
   * somebody else was faster or slower.
   *
   * <p>Where the consumer waits for a step that it had accepted, it has lost it: that step, and
   * some behind it, are no longer accepted and are to be sent again. One that began anew, since it
   * was emptied or restored, first tells everything; then the same becomes of all that it has not
   * applied, some flows at a time.
   */
  Kept keep(String after, Changes changes, Instant now);

  /**
   * What came of it.
   *
   * @param position where it stands now
   * @param changes those that are kept now; none where they were left out
   * @param lost the flows of which something is to be sent again
   * @param lostEvents how many events that are
   * @param diverged flows of which the consumer is found to have applied other steps
   * @param areRetold whether the consumer began anew, and has told nothing new yet
   * @param isCapabilityChanged whether it began or ceased to accept typed events
   */
  record Kept(
      Position position,
      Changes changes,
      Set<FlowId> lost,
      int lostEvents,
      Set<FlowId> diverged,
      boolean areRetold,
      boolean isCapabilityChanged) {}
}
