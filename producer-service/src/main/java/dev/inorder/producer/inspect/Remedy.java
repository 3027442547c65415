package dev.inorder.producer.inspect;

import static dev.inorder.kit.text.Printable.shellQuoted;

import dev.inorder.event.BlockReason;
import dev.inorder.event.Damage;
import dev.inorder.event.EventId;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Word;
import dev.inorder.producer.model.BuiltInFlow;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.model.Stall;
import java.util.Optional;

/**
 * The operator action that fits a stalled flow.
 *
 * @param event its target, if the producer knows it
 * @param advice what to do, for people
 */
public record Remedy(RemedyAction action, Optional<EventId> event, String advice) {
  /** Each is also a command of the CLI. */
  public enum RemedyAction implements Word {
    VOID,
    EVICT,
    ACKNOWLEDGE,
    REPAIR,
    RETRY
  }

  static Remedy ofDamaged(FlowReport report, EventId event) {
    if (report.applied() == report.accepted()
        && report.exceptions().consumerSeq() > report.accepted()) {
      return on(
          RemedyAction.ACKNOWLEDGE,
          event,
          "The consumer has applied this seq. If it applied this event, repair it; if it applied a different one, acknowledge the conflict");
    }
    return on(
        RemedyAction.REPAIR,
        event,
        "Restore its body from the consumer's copy, or from a backup with --file");
  }

  static Remedy ofRefused(FlowReport report, FlowReport.Quarantined refused) {
    if (report.stall().orElse(null) instanceof Stall.Blocked blocked
        && blocked.reason().equals(Damage.DAMAGED.word())) {
      return on(
          RemedyAction.EVICT, blocked.eventId(), "The consumer's copy is damaged. To replace it");
    }
    if (report.exceptions().consumerSeq() >= refused.seq()) {
      return on(
          RemedyAction.ACKNOWLEDGE,
          refused.eventId(),
          "The consumer has applied a different event at this seq. To keep that event");
    }
    if (refused.reason().equals(ReceiveWord.INVALID_EVENT.word())) {
      return new Remedy(
          RemedyAction.RETRY,
          Optional.of(refused.eventId()),
          "Upgrade or fix the consumer, then retry: ./inorder retry %s --reason TEXT"
              .formatted(shellQuoted(report.flow().id().value())));
    }
    var advice = "If the producer's event is the right one, evict the consumer's";
    return refused.reason().equals(ReceiveWord.ID_CONFLICT.word())
        ? on(RemedyAction.EVICT, refused.eventId(), advice)
        : new Remedy(
            RemedyAction.EVICT,
            Optional.empty(),
            "%s: ./inorder evict --flow %s --seq %d --reason TEXT"
                .formatted(advice, shellQuoted(report.flow().id().value()), refused.seq()));
  }

  static Remedy ofForeign(Stall stall) {
    return switch (stall) {
      case Stall.Blocked blocked ->
          on(
              RemedyAction.EVICT,
              blocked.eventId(),
              "Find out who sent it. To skip the event, void it; to free its seq for this producer");
      case Stall.Gap ignored ->
          new Remedy(
              RemedyAction.EVICT,
              Optional.empty(),
              "Find out whether the producer was restored from a backup, or who else sends events for this flow."
                  + " To remove those events, run ./inorder evict on each.");
    };
  }

  static Remedy ofHistoryGone(EventId base) {
    return on(
        RemedyAction.VOID,
        base,
        "Restore a backup of the consumer that has the deleted events. To continue without them instead");
  }

  static Remedy ofBlocked(Stall.Blocked blocked, FlowSituation situation) {
    if (blocked.reason().equals(Damage.DAMAGED.word())) {
      return on(RemedyAction.EVICT, blocked.eventId(), "Replace it with the producer's copy");
    }
    if (situation.violation().isPresent()
        && !blocked.reason().equals(BlockReason.UNKNOWN_KIND.word())) {
      return on(
          RemedyAction.VOID,
          blocked.eventId(),
          "The event violates the producer's own definition, and a committed event cannot be changed."
              + " Fix the code that appended it, and skip the event");
    }
    var report = situation.report();
    var fix =
        Word.parse(BlockReason.class, blocked.reason())
            .map(reason ->
                report
                    .flow()
                    .type()
                    .map(type -> fixTyped(reason, type, report))
                    .orElseGet(
                        () -> BuiltInFlow.fix(reason, situation.next().orElseThrow().schema())))
            .orElse(
                "This producer does not know that reason; upgrade it to the consumer's version for advice.");
    return on(RemedyAction.VOID, blocked.eventId(), fix + " To skip the event instead");
  }

  /**
   * The producer's definition allows the event. An equal definition does too, unless the consumer
   * has another history.
   */
  private static String fixTyped(BlockReason reason, String type, FlowReport report) {
    return switch (reason) {
      case UNKNOWN_KIND, UNSUPPORTED_SCHEMA -> register(type);
      case INVALID_PAYLOAD ->
          "The consumer's schema for %s is stricter than the producer's; its projection of the flow names the violation."
              .formatted(type);
      case INVALID_TRANSITION ->
          report.exceptions().voided().isEmpty()
                  && report.exceptions().acknowledged().isEmpty()
                  && report.diverged().isEmpty()
              ? register(type)
              : "An earlier event was voided or differs at the consumer, which may have left another state."
                  + " Compare the flow's projection, and the definitions with ./inorder types list.";
    };
  }

  private static String register(String type) {
    return "Register the producer's definition of %s at the consumer: PUT /flow-types/%<s, or ./inorder types register."
        .formatted(type);
  }

  private static Remedy on(RemedyAction action, EventId event, String advice) {
    return new Remedy(
        action,
        Optional.of(event),
        "%s: ./inorder %s %s --reason TEXT"
            .formatted(advice, action.word(), shellQuoted(event.value())));
  }
}
