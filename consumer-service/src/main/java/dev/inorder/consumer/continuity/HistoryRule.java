package dev.inorder.consumer.continuity;

import dev.inorder.consumer.model.FlowEnd;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.History;
import java.util.Optional;

/**
 * Compares a flow's history hash with the one that the producer has sent beside an event. They
 * differ if a restored producer has given the flow other events than those that the inbox has.
 */
public final class HistoryRule {
  private HistoryRule() {}

  public sealed interface Verdict {}

  /** The event is the flow's next, but follows other events than the inbox's. */
  public record Diverged() implements Verdict {}

  /**
   * The inbox has had other events up to this seq, so this one is no duplicate of a deleted one.
   */
  public record SeqReused(FlowEnd end) implements Verdict {}

  /** Nothing contradicts the event. With it, the flow ends here. */
  public record Consistent(FlowEnd end) implements Verdict {}

  /**
   * Decides on an event that has no gap before it.
   *
   * @param sent the producer's hash after the event
   * @param base the flow's base in the inbox
   */
  public static Verdict check(Event event, History sent, FlowEnd end, Optional<Base> base) {
    boolean isNew = event.seq() > end.seq();
    var next = isNew ? end.then(event) : end;
    if (isNew && next.history().contradicts(sent)) {
      return new Diverged();
    }
    // Of the seqs that it has passed, the inbox knows the hash only at the base and at the end.
    var own =
        base.filter(stored -> stored.seq() == event.seq())
            .map(Base::history)
            .orElse(end.seq() == event.seq() ? end.history() : History.UNKNOWN);
    return own.contradicts(sent) ? new SeqReused(next) : new Consistent(next);
  }
}
