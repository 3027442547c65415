package dev.inorder.flowtypes.retention;

import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.event.Word;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

  /**
   * What deletion needs to know of a flow.
   *
   * @param now where the flow stands, as the base that deleting all of it would leave
   * @param base where it stood after the events that are deleted already
   * @param keptFrom the seq of its erasure, which is never deleted; otherwise beyond every seq
   * @param hold what keeps one of its events. That also keeps the later ones.
   */
  public record Prefix(
      Base now, Optional<Base> base, long keptFrom, Function<StoredStep, Optional<Hold>> hold) {
    long baseSeq() {
      return base.map(Base::seq).orElse(0L);
    }

    /** Whether the new base has to be worked out from the bodies. */
    boolean needsBodies(List<StoredStep> steps) {
      return steps.getLast().seq() != now.seq();
    }

    /**
     * Cuts off some of the flow's first events. A damaged one leaves the state as it is, and the
     * history unknown.
     */
    Cut cut(List<StoredStep> steps, FlowType type, Function<StoredStep, Optional<Event>> events) {
      if (!needsBodies(steps)) {
        return new Cut(baseSeq(), steps, now, type.shape().isFinal(now.standing().state()));
      }
      var standing = base.map(Base::standing).orElse(type.shape().start());
      var history = base.map(Base::history).orElse(History.START);
      long seq = baseSeq();
      for (var step : steps) {
        if (step.seq() > seq) {
          var event = events.apply(step);
          var before = step.seq() == seq + 1 ? history : History.UNKNOWN;
          history = event.map(before::then).orElse(History.UNKNOWN);
          standing = event.isPresent() ? type.skip(standing, event.get()) : standing;
          seq = step.seq();
        }
      }
      var reached = new Standing(standing.state(), now.standing().amount());
      return new Cut(
          baseSeq(),
          steps,
          new Base(now.flowId(), now.type(), seq, reached, history, now.isErased()),
          false);
    }
  }

  /**
   * A stored event, without its body.
   *
   * @param key its {@link DeletionStore.ScanPosition} in the list that it was found in
   * @param position that of its outbox row, or of its effect
   * @param number its number in the feed; 0 if it has none
   * @param at when it was committed or applied
   */
  public record StoredStep(
      long key, long position, long number, FlowId flow, long seq, Instant at, long bytes) {
    StoredStep withTime(Instant time) {
      return new StoredStep(key, position, number, flow, seq, time, bytes);
    }
  }

  /**
   * What keeps an event from being deleted, or an erasure from being finished.
   *
   * @param name of the reader or subscription; otherwise empty
   */
  public record Hold(By by, String name) {
    /** Who or what has to go on first. */
    public enum By implements Word {
      RELAY,
      READER,
      /** The producer has no relay, and has never had a reader. */
      NO_READER,
      SUBSCRIPTION,
      /** The producer waits for {@code resume}. */
      RESTORED,
      DIVERGED,
      /** The flow's state cannot be worked out without its type. */
      UNKNOWN_TYPE,
      /** The relay or its consumer does not know erasures. */
      UPGRADE,
      /** The producer has yet to remove its own copies. */
      PRODUCER;

      public Hold hold() {
        return new Hold(this, "");
      }
    }
  }
}
