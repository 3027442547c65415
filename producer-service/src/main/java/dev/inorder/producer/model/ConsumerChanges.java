package dev.inorder.producer.model;

import static java.util.stream.Collectors.toMap;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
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
    List<Intervened> interventions,
    Optional<Map<FlowId, UnhandledEvent>> unhandled,
    Optional<String> bookmark) {
  /** The operator actions on an event at the consumer. */
  public enum ConsumerAction implements Word {
    VOID,
    EVICT
  }

  /** An action on an event with this digest, and whether its flow is stalled now. */
  public record Intervened(
      ConsumerAction action,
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
        List.of(),
        Optional.empty(),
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
}
