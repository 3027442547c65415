package dev.inorder.producer.inspect;

import dev.inorder.event.Deletion;
import dev.inorder.event.Holder;
import dev.inorder.flowtypes.retention.Hold;
import dev.inorder.producer.continuity.Epoch;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.model.Stall;
import dev.inorder.producer.model.UnhandledEvent;
import java.util.List;
import java.util.Optional;

/** Explains a flow whose consumer lacks deleted events, or that is erased. */
final class DeletionExplanation {
  static final String HISTORY_GONE = Deletion.HISTORY_GONE.word();

  private static final String THEN_ERASED =
      "The consumer deletes the flow's payloads, and applies the erasure.";

  private DeletionExplanation() {}

  /** If the relay's consumer needs an event that is deleted, and nothing else stalls the flow. */
  static Optional<Explanation> ofBase(FlowSituation situation, DeliveryStatus delivery) {
    var report = situation.report();
    long seq = report.applied() + 1;
    if (report.stall().orElse(null) instanceof Stall.Blocked blocked
        && blocked.reason().equals(HISTORY_GONE)) {
      return Optional.of(historyGone(blocked));
    }
    if (seq > report.deleted().baseSeq() || report.diverged().isPresent()) {
      return Optional.empty();
    }
    if (report.quarantined().isPresent()) {
      return Optional.of(Explanation.refused(report, report.quarantined().get(), seq));
    }
    return Optional.of(
        report.stall().orElse(null) instanceof Stall.Blocked blocked
            ? Explanation.blocked(blocked, situation)
            : baseUnderWay(report, delivery));
  }

  /** Why a consumer that has applied the events before a seq cannot continue. */
  static String historyGone(String consumer, long seq) {
    return ("%s has applied this flow up to seq %d, but the next events were deleted at the producer: history_gone."
            + " It has received their base instead.")
        .formatted(consumer, seq - 1);
  }

  private static Explanation historyGone(Stall.Blocked blocked) {
    var remedy = Remedy.ofHistoryGone(blocked.eventId());
    return new Explanation(
            Holder.OPERATOR,
            blocked.seq(),
            Optional.of(blocked.since()),
            historyGone("The consumer", blocked.seq()),
            remedy.advice(),
            "After a void, the flow continues from the state of the base. No subscription gets the deleted events.")
        .withRemedy(remedy);
  }

  private static Explanation baseUnderWay(FlowReport report, DeliveryStatus delivery) {
    boolean isAccepted = report.accepted() >= report.deleted().baseSeq();
    return new Explanation(
        isAccepted ? Holder.CONSUMER : Holder.RELAY,
        report.applied() + 1,
        report.stall().map(Stall::since),
        "The consumer needs seq %d, but the events up to seq %d were deleted. It gets their base instead.%s"
            .formatted(
                report.applied() + 1,
                report.deleted().baseSeq(),
                delivery
                    .failure()
                    .map(" Delivery to the consumer is failing: %s."::formatted)
                    .orElse("")),
        "A relay delivers the base automatically.",
        report.applied() == 0
            ? "The consumer starts the flow at the base, and applies the later events."
            : "Unless the flow is erased, it blocks as history_gone until an operator decides.");
  }

  /** Adds the flow's erasure, if it has one, to the explanation of its delivery. */
  static Explanation withErasure(Explanation usual, FlowSituation situation) {
    var report = situation.report();
    // The holds are there for as long as an erasure is unfinished, and it is the last event.
    long seq = report.flow().seq();
    if (report.deleted().holds().isEmpty() || usual.holder() == Holder.NOBODY) {
      return usual;
    }
    if (usual.seq() < seq) {
      return usual.adding("The erasure at seq %d waits for this.".formatted(seq));
    }
    if (usual.holder() == Holder.RELAY) {
      return usual.adding("It is the flow's erasure.");
    }
    return usual.holder() == Holder.CONSUMER
            && usual.reader().isEmpty()
            && report.deleted().holds().contains(Hold.By.RELAY.hold())
        ? accepted(usual, situation)
        : usual;
  }

  private static Explanation accepted(Explanation usual, FlowSituation situation) {
    var unhandled = situation.unhandled();
    return new Explanation(
            Holder.CONSUMER,
            usual.seq(),
            usual.since(),
            accepted("The consumer", usual.seq())
                + unhandled.map(event -> " " + event.why()).orElse(""),
            unhandled
                .map(UnhandledEvent::advice)
                .orElse(
                    "The consumer finishes it automatically. If this lasts, see ./inorder subscriptions and its log."),
            THEN_ERASED)
        .withUnhandled(unhandled);
  }

  /** Why a consumer has not applied an erasure that it has accepted. */
  static String accepted(String consumer, long seq) {
    return "%s has accepted the erasure at seq %d, and applies it once its subscriptions have handled the earlier events."
        .formatted(consumer, seq);
  }

  /**
   * A flow with an erasure, of which no event waits to be applied. A reader that is behind takes
   * precedence over {@link Holder#NOBODY}.
   */
  static Explanation ofEnded(FlowReport report, Optional<Epoch.Restored> restored) {
    long seq = report.flow().seq();
    var holds = report.deleted().holds();
    var keeper = holds.stream().filter(hold -> isAcknowledged(hold, report)).findFirst();
    if (keeper.isPresent()) {
      return notErasedAt(keeper.get(), seq);
    }
    var unlisted =
        holds.stream()
            .filter(hold -> hold.by() == Hold.By.READER)
            .map(Hold::name)
            .filter(
                name -> report.readers().stream().noneMatch(reader -> reader.name().equals(name)))
            .findFirst();
    if (unlisted.isPresent()) {
      return new Explanation(
          Holder.CONSUMER,
          seq,
          Optional.empty(),
          "The erasure at seq %d waits for reader %s, which has read this flow's type before and may have its payloads."
              .formatted(seq, unlisted.get()),
          "The reader applies it when it fetches. If its database no longer exists, run ./inorder readers delete %s --reason TEXT."
              .formatted(unlisted.get()),
          THEN_ERASED);
    }
    if (holds.isEmpty()) {
      return new Explanation(
          Holder.NOBODY,
          seq,
          report.appliedAt(),
          "The flow is erased: the producer and every consumer have deleted its payloads.",
          "Nothing: an erased flow takes no more events.",
          "Nothing.");
    }
    return new Explanation(
        restored.isPresent() && holds.equals(List.of(Hold.By.PRODUCER.hold()))
            ? Holder.OPERATOR
            : Holder.NOBODY,
        seq,
        report.appliedAt(),
        "The erasure at seq %d waits only for the producer, which has yet to delete its own copies."
            .formatted(seq),
        restored.isPresent()
            ? "Run ./inorder resume: a restored producer deletes nothing."
            : "The producer deletes them automatically. If this lasts, see ./inorder retention and its log.",
        "The flow is erased.");
  }

  private static boolean isAcknowledged(Hold hold, FlowReport report) {
    long seq = report.flow().seq();
    return hold.by() == Hold.By.READER
        ? report.readers().stream()
            .anyMatch(
                reader -> reader.name().equals(hold.name()) && reader.acknowledged().contains(seq))
        : hold.by() != Hold.By.PRODUCER && report.isAcknowledged(seq);
  }

  private static Explanation notErasedAt(Hold keeper, long seq) {
    return new Explanation(
        Holder.OPERATOR,
        seq,
        Optional.empty(),
        "The erasure at seq %d was acknowledged as a conflict, so %s may still have the flow's payloads."
            .formatted(seq, keeper.name().isEmpty() ? "the consumer" : "reader " + keeper.name()),
        "Run ./inorder erase for this flow again.",
        "The erasure is appended at the next seq, and delivered.");
  }
}
