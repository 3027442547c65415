package dev.inorder.consumer.model;

import dev.inorder.event.Damage;
import dev.inorder.event.Deletion;
import dev.inorder.event.EventId;
import dev.inorder.event.InboxState;
import dev.inorder.event.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Says why a received flow is blocked or parked, and what an operator can do. The command line and
 * the console show it.
 */
public record FlowExplanation(String why, List<Remedy> remedies) {
  /** An action on an event, or on the whole flow if it names none. */
  public record Remedy(RemedyAction action, Optional<EventId> event, String advice) {}

  /** The commands that can help. {@code CHECK} and {@code REPAIR} are run at the producer. */
  public enum RemedyAction implements Word {
    RETRY,
    VOID,
    EVICT,
    ACKNOWLEDGE,
    CHECK,
    REPAIR;

    private Remedy onFlow(String advice) {
      return new Remedy(this, Optional.empty(), advice);
    }

    private Remedy on(EventId event, String advice) {
      return new Remedy(this, Optional.of(event), advice);
    }
  }

  public static FlowExplanation ofBlocked(StepOutcome.Blocked step, Optional<String> violation) {
    var event = step.eventId();
    if (step.reason().equals(Deletion.HISTORY_GONE)) {
      return new FlowExplanation(
          "The producer has deleted the flow's next events, and sent their base %s instead: history_gone."
              .formatted(event),
          List.of(
              RemedyAction.VOID.on(
                  event,
                  "Restore a backup of this consumer that has those events. Or void the base: the flow continues from its state, and no subscription ever gets them.")));
    }
    return new FlowExplanation(
        "Event %s cannot be applied: %s. %s"
            .formatted(event, step.reason().word(), violation.orElse(""))
            .strip(),
        step.reason().equals(Damage.DAMAGED)
            ? List.of(
                RemedyAction.EVICT.on(
                    event, "Evict the damaged copy, so that it is delivered again."))
            : List.of(
                RemedyAction.RETRY.onFlow(
                    "If the flow type or its schema support is wrong, correct it and retry. An upstream's types are corrected at its producer."),
                RemedyAction.VOID.on(event, "Or skip the event permanently.")));
  }

  /**
   * Explains a parked flow.
   *
   * @param rival the inbox's event that the producer's conflicts with
   * @param isSeqTaken whether the inbox has or had an event at the parked seq
   */
  public static FlowExplanation ofParked(
      ParkedFlow parked, Optional<InboxEntry> rival, boolean isSeqTaken) {
    return new FlowExplanation(
        "Event %d is parked: %s. %s"
            .formatted(parked.seq(), parked.reason().word(), parked.detail()),
        switch (parked.reason()) {
          case ID_CONFLICT, SEQUENCE_CONFLICT -> {
            List<Remedy> remedies = new ArrayList<>();
            rival
                .filter(entry -> entry.state() != InboxState.APPLIED)
                .ifPresent(entry ->
                    remedies.add(
                        RemedyAction.EVICT.on(
                            entry.eventId(),
                            "Evict this inbox's event, so that the producer's takes its place.")));
            var lead = remedies.isEmpty() ? "To" : "Or, to";
            remedies.add(
                RemedyAction.ACKNOWLEDGE.onFlow(
                    isSeqTaken
                        ? lead
                            + " keep this inbox's event and continue after it, acknowledge the flow. The producer's event then has no effect here, unless it is an erasure."
                        : lead
                            + " continue without the producer's event, post a placeholder with a new event_id for seq %d to this source's /inbox, then acknowledge the flow."
                                .formatted(parked.seq())));
            yield remedies;
          }
          case DAMAGED, DIVERGED -> forDamage(parked, isSeqTaken);
          case MISSING, INBOX_FULL -> List.of();
        });
  }

  private static List<Remedy> forDamage(ParkedFlow parked, boolean isSeqTaken) {
    List<Remedy> remedies = new ArrayList<>();
    remedies.add(RemedyAction.CHECK.onFlow("At the producer, find the damaged event."));
    parked
        .event()
        .ifPresent(event -> remedies.add(RemedyAction.REPAIR.on(event, "Repair it there.")));
    if (isSeqTaken || parked.reason() == ParkedFlow.Reason.DIVERGED) {
      remedies.add(
          RemedyAction.ACKNOWLEDGE.onFlow(
              "If the producer is sound, keep this inbox's earlier events."));
    }
    return remedies;
  }
}
