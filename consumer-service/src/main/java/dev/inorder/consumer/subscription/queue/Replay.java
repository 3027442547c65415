package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.event.FlowId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The stored events that an operator wants queued again, or that a new kind gets.
 *
 * @param kinds some or all of the subscription's kinds
 * @param times when they were applied, in milliseconds since 1970; an unknown time counts as 0
 * @param isResend whether handled events may have been lost on their way, and so are no history
 */
public record Replay(
    Optional<FlowId> flow,
    List<String> kinds,
    Only only,
    Range seqs,
    Range times,
    boolean isResend) {
  /** The state that the events must have. */
  public enum Only {
    ANY,
    MISSED,
    SKIPPED,
    /** Missed or skipped. */
    UNHANDLED,
    /** Stored when their kind was added. They are recorded as missed until they are queued. */
    BACKFILLED
  }

  static Replay backfill(List<String> kinds) {
    return new Replay(Optional.empty(), kinds, Only.BACKFILLED, Range.ALL, Range.ALL, false);
  }

  /** The new kinds whose stored events it queues. */
  List<String> backfilled() {
    return only == Only.BACKFILLED ? kinds : List.of();
  }

  /** Both ends are included. */
  public record Range(long first, long last) {
    public static final Range ALL = new Range(0, Long.MAX_VALUE);

    boolean contains(long value) {
      return first <= value && value <= last;
    }
  }

  /**
   * What a replay would do.
   *
   * @param waiting those of the events that are in the queue already
   * @param repeated an upper bound for those that were handled
   * @param late those of the events that precede the event which their flow handled last
   * @param notStored an upper bound for the requested events that are deleted
   * @param erased those of the deleted events whose flows were erased
   * @param isComplete false if counting stopped at its limit
   */
  public record Plan(
      long events,
      long waiting,
      long repeated,
      long late,
      long notStored,
      long erased,
      boolean isComplete) {
    public static final Plan NOTHING = new Plan(0, 0, 0, 0, 0, 0, true);

    public static Plan sum(List<Plan> plans) {
      return plans.stream().reduce(NOTHING, Plan::plus);
    }

    public Plan plus(Plan other) {
      return new Plan(
          events + other.events,
          waiting + other.waiting,
          repeated + other.repeated,
          late + other.late,
          notStored + other.notStored,
          erased + other.erased,
          isComplete && other.isComplete);
    }

    public boolean isEmpty() {
      return events == 0 && isComplete;
    }
  }

  /**
   * What cancelling has done so far.
   *
   * @param wasQueueing whether it has stopped a replay that was still queueing
   * @param events how many it has taken out of the queue
   * @param missed those of them that count as missed again
   * @param skipped those of them that count as skipped again
   * @param isComplete false if some are left, because time ran out or a worker holds their flow
   */
  public record Withdrawn(
      boolean wasQueueing, long events, long missed, long skipped, boolean isComplete) {
    public static final Withdrawn NOTHING = new Withdrawn(false, 0, 0, 0, true);
    static final Withdrawn UNFINISHED = new Withdrawn(false, 0, 0, 0, false);

    public Withdrawn plus(Withdrawn other) {
      return new Withdrawn(
          wasQueueing || other.wasQueueing,
          events + other.events,
          missed + other.missed,
          skipped + other.skipped,
          isComplete && other.isComplete);
    }

    public boolean isEmpty() {
      return equals(NOTHING);
    }
  }

  /** The same without the events that are handled by the time it comes to them. */
  public Replay withoutRepeats() {
    return only == Only.ANY ? new Replay(flow, kinds, Only.UNHANDLED, seqs, times, isResend) : this;
  }

  /** Whether it can deliver an event of a flow without the later ones. */
  public boolean mayOmitLatest(Subscription subscription) {
    return only != Only.ANY
        || seqs.last < Long.MAX_VALUE
        || times.last < Long.MAX_VALUE
        || !KindPatterns.coversAll(kinds, subscription.definition().kinds());
  }

  /** The selection in words, for the audit log. */
  public String describe() {
    var state =
        switch (only) {
          case ANY -> "";
          case MISSED, BACKFILLED -> "missed ";
          case SKIPPED -> "skipped ";
          case UNHANDLED -> "missed or skipped ";
        };
    return state
        + "events of "
        + String.join(" ", kinds)
        + flow.map(id -> " in flow " + id).orElse("")
        + (seqs.first > 0 ? " from seq " + seqs.first : "")
        + (seqs.last < Long.MAX_VALUE ? " up to seq " + seqs.last : "")
        + (times.first > 0 ? " since " + Instant.ofEpochMilli(times.first) : "")
        + (times.last < Long.MAX_VALUE ? " until " + Instant.ofEpochMilli(times.last + 1) : "")
        + (isResend ? ", resent" : "");
  }
}
