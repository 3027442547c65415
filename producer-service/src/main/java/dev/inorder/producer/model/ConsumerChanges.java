package dev.inorder.producer.model;

import static java.util.stream.Collectors.toMap;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The progress that the consumer has reported since a position.
 *
 * @param applied how far it has applied flows
 * @param stalls the flows that it cannot go on with
 * @param hasMore whether it has more to tell behind them
 * @param next the position behind these changes, in the consumer's own words
 * @param fromStart whether the consumer begins anew, since the position was none of its database:
 *     what it said before is void
 * @param latest the latest mark that it has of this outbox, if it has one
 * @param acceptsTypedEvents whether it announces the capability {@code typed_events}
 * @param interventions the events that operators voided or evicted there
 * @param unhandled all flows that a subscription is not handling, if that list has changed
 * @param bookmark a text to store for it
 */
public record ConsumerChanges(
    Map<FlowId, AppliedPrefix> applied,
    Map<FlowId, Stall> stalls,
    boolean hasMore,
    String next,
    boolean fromStart,
    Optional<Mark> latest,
    boolean acceptsTypedEvents,
    List<Intervened> interventions,
    Optional<Map<FlowId, UnhandledEvent>> unhandled,
    boolean acceptsDeletions,
    Optional<String> bookmark) {
  /** Of a consumer or through a relay that does not announce the capability {@code deletion}. */
  public ConsumerChanges(
      Map<FlowId, AppliedPrefix> applied,
      Map<FlowId, Stall> stalls,
      boolean hasMore,
      String next,
      boolean fromStart,
      Optional<Mark> latest,
      boolean acceptsTypedEvents,
      List<Intervened> interventions,
      Optional<Map<FlowId, UnhandledEvent>> unhandled) {
    this(
        applied,
        stalls,
        hasMore,
        next,
        fromStart,
        latest,
        acceptsTypedEvents,
        interventions,
        unhandled,
        false,
        Optional.empty());
  }

  /** The operator actions on an event at the consumer. */
  public enum Action implements Word {
    VOID,
    EVICT
  }

  /** An action on an event with this digest, and whether its flow is stalled now. */
  public record Intervened(
      Action action,
      FlowId flow,
      long seq,
      EventId event,
      Digest digest,
      Signature by,
      boolean isStalled) {}

  /** The seq up to which a flow is applied, and the history hash of those events. */
  public record AppliedPrefix(long seq, History history) {}

  /** Nothing changed at this position. */
  public static ConsumerChanges none(String position) {
    return new ConsumerChanges(
        Map.of(),
        Map.of(),
        true,
        position,
        false,
        Optional.empty(),
        false,
        List.of(),
        Optional.empty());
  }

  /** Up to which seq each flow is applied. */
  public Map<FlowId, Long> lastApplied() {
    return applied.entrySet().stream()
        .collect(toMap(Map.Entry::getKey, flow -> flow.getValue().seq()));
  }

  /** The flows of which something changed; any others as well where it is from the start. */
  public Set<FlowId> flows() {
    Set<FlowId> flows = new HashSet<>(applied.keySet());
    flows.addAll(stalls.keySet());
    interventions.forEach(each -> flows.add(each.flow()));
    return flows;
  }

  /**
   * A gap or block that the consumer reports. All events before {@code seq} are applied, and the
   * stall ends once that one is.
   */
  public sealed interface Stall {
    long seq();

    /** Since when, by the consumer's clock. */
    Instant since();

    /**
     * The step is not there, and something beyond it is.
     *
     * @param isLost whether the consumer had accepted the step before
     */
    record Gap(long seq, Instant since, boolean isLost) implements Stall {}

    /**
     * The step is there and cannot be applied.
     *
     * @param reason the consumer's word, which a newer one may have more of than we know
     */
    record Blocked(long seq, Instant since, EventId eventId, String reason) implements Stall {}
  }

  /**
   * An applied event that a subscription is not handling, as the consumer last reported.
   *
   * @param since when it was applied, by the consumer's clock
   * @param reason the last error, or why the subscription is paused or down
   */
  public record UnhandledEvent(
      long seq, String subscription, Cause cause, Instant since, Optional<String> reason) {

    /** Why it is not handled. */
    public enum Cause implements Word {
      FAILING,
      DOWN,
      PAUSED,
      BEHIND;

      /** A cause that only a newer consumer knows also leaves the subscription behind. */
      public static Cause of(String word) {
        return Word.parse(Cause.class, word).orElse(BEHIND);
      }
    }

    public String why() {
      var what =
          switch (cause) {
            case FAILING -> "the handler of subscription %s is failing";
            case DOWN -> "the endpoint of subscription %s is down";
            case PAUSED -> "subscription %s is paused";
            case BEHIND -> "subscription %s is behind";
          };
      return "Seq %d is applied but not handled: %s%s."
          .formatted(seq, what.formatted(subscription), reason.map(" (%s)"::formatted).orElse(""));
    }

    public String advice() {
      return switch (cause) {
        case FAILING -> "Fix the handler, or skip the event. It is retried automatically.";
        case DOWN -> "Start or fix the receiver. Delivery then continues automatically.";
        case PAUSED -> "Resume the subscription.";
        case BEHIND -> "Check that its workers or its receiver are running and keeping up.";
      };
    }
  }
}
