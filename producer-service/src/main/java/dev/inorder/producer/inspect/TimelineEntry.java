package dev.inorder.producer.inspect;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Stall;
import dev.inorder.producer.relay.Outbox;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Something that happened to a step.
 *
 * @param event the step's event, where it is known
 * @param reason why it happened, where there is a word for it
 */
public record TimelineEntry(
    What what, FlowId flow, long seq, Optional<EventId> event, Optional<String> reason) {

  /** What can happen. */
  public enum What implements Word {
    COMMITTED,
    ACCEPTED,

    /** The flow is applied up to this step. */
    APPLIED,

    /** The consumer refused the event for good. */
    QUARANTINED,

    /** The consumer waits for the step. */
    GAP,

    /** The consumer cannot apply the step. */
    BLOCKED,

    /** The consumer waits for the step, and had accepted it before. */
    LOST,

    /** Somebody had the event sent again. */
    REDELIVERED,

    /** An operator had the consumer skip the event. */
    VOIDED,

    /** An operator removed the event from the inbox. */
    EVICTED,

    /** An operator gave up delivering the event, whose rival is applied. */
    ACKNOWLEDGED,

    /** An operator restored the event's damaged body. */
    REPAIRED
  }

  public static TimelineEntry intervened(ConsumerChanges.Intervened act) {
    var what =
        switch (act.action()) {
          case VOID -> What.VOIDED;
          case EVICT -> What.EVICTED;
        };
    return of(what, act.flow(), act.seq(), act.event()).because(act.by().reason());
  }

  public static TimelineEntry committed(Event event) {
    return of(What.COMMITTED, event.flowId(), event.seq(), event.eventId());
  }

  public static TimelineEntry accepted(OutboxEntry entry) {
    return of(What.ACCEPTED, entry.flowId(), entry.seq(), entry.eventId());
  }

  public static TimelineEntry refused(Outbox.QuarantinedEvent refused) {
    var entry = refused.entry();
    return of(What.QUARANTINED, entry.flowId(), entry.seq(), entry.eventId())
        .because(refused.reason().word());
  }

  public static TimelineEntry redelivered(OperatorAction.Released released) {
    var entry = released.entry();
    var what =
        switch (released.action()) {
          case REDELIVER -> What.REDELIVERED;
          case ACKNOWLEDGE -> What.ACKNOWLEDGED;
          case REPAIR -> What.REPAIRED;
        };
    return of(what, entry.flowId(), entry.seq(), entry.eventId()).because(released.by().reason());
  }

  public static TimelineEntry applied(Map.Entry<FlowId, ConsumerChanges.AppliedPrefix> flow) {
    return of(What.APPLIED, flow.getKey(), flow.getValue().seq());
  }

  /**
   * The consumer cannot go on with a flow.
   *
   * @param lost the flows of which it has lost a step
   */
  public static TimelineEntry stalled(Map.Entry<FlowId, Stall> flow, Set<FlowId> lost) {
    return switch (flow.getValue()) {
      case Stall.Gap(long seq, var since, var isLost) ->
          of(lost.contains(flow.getKey()) ? What.LOST : What.GAP, flow.getKey(), seq);
      case Stall.Blocked(long seq, var since, var event, var reason) ->
          of(What.BLOCKED, flow.getKey(), seq, event).because(reason);
    };
  }

  private static TimelineEntry of(What what, FlowId flow, long seq, EventId event) {
    return new TimelineEntry(what, flow, seq, Optional.of(event), Optional.empty());
  }

  private static TimelineEntry of(What what, FlowId flow, long seq) {
    return new TimelineEntry(what, flow, seq, Optional.empty(), Optional.empty());
  }

  private TimelineEntry because(String why) {
    return new TimelineEntry(what, flow, seq, event, Optional.of(why));
  }
}
