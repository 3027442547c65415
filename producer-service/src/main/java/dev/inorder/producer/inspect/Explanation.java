package dev.inorder.producer.inspect;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Holder;
import dev.inorder.event.Kind;
import dev.inorder.event.ReceiveWord;
import dev.inorder.producer.continuity.Epoch;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowReport.Quarantined;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.model.FlowSituation.NextStep;
import dev.inorder.producer.model.Stall;
import dev.inorder.producer.model.UnhandledEvent;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Whose move it is in a flow, in sentences for people. Everything is said of one step: the one
 * behind the last applied, or else one that is applied and not being handled.
 *
 * @param seq the step that is waited for
 * @param since since when it stands like this, where that is known
 * @param movedBy what would make it go on
 * @param then what happens then
 * @param remedy the operator action that fits, if one does
 * @param unhandled an applied event that a subscription is not handling
 * @param reader the reader that it is about
 */
public record Explanation(
    Holder holder,
    long seq,
    Optional<Instant> since,
    String why,
    String movedBy,
    String then,
    Optional<Remedy> remedy,
    Optional<UnhandledEvent> unhandled,
    Optional<String> reader) {

  private static final String OTHER_EVENT =
      " It has a different event with this event_id or seq, which may already be applied.";
  private static final String THEN_APPLIED = "The consumer applies this event and the later ones.";

  Explanation(
      Holder holder, long seq, Optional<Instant> since, String why, String movedBy, String then) {
    this(
        holder,
        seq,
        since,
        why,
        movedBy,
        then,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  static Explanation stalled(long seq, Optional<Instant> since, String why, Remedy remedy) {
    var then =
        switch (remedy.action()) {
          case VOID -> "The event is applied, or skipped if you void it. Later events follow.";
          case EVICT ->
              "The consumer's event is kept as evidence, and the producer's event replaces it.";
          case ACKNOWLEDGE -> "Later events are delivered. This one stays unaccepted.";
          case REPAIR -> "The event can be delivered again.";
          case RETRY ->
              "The event is redelivered. If it is rejected again, the flow stays quarantined.";
        };
    return new Explanation(Holder.OPERATOR, seq, since, why, remedy.advice(), then)
        .withRemedy(remedy);
  }

  /**
   * Explains where a flow stands; first match first.
   *
   * @param restored that the producer was restored and has not gone on yet, if so
   */
  public static Explanation of(
      FlowSituation situation, DeliveryStatus delivery, Optional<Epoch.Restored> restored) {
    return DeletionExplanation.withErasure(ofDelivery(situation, delivery, restored), situation);
  }

  /** The same with one more sentence on why. */
  Explanation adding(String sentence) {
    return new Explanation(
        holder, seq, since, why + " " + sentence, movedBy, then, remedy, unhandled, reader);
  }

  Explanation withRemedy(Remedy action) {
    return new Explanation(
        holder, seq, since, why, movedBy, then, Optional.of(action), unhandled, reader);
  }

  Explanation withUnhandled(Optional<UnhandledEvent> event) {
    return new Explanation(holder, seq, since, why, movedBy, then, remedy, event, reader);
  }

  Explanation withReader(String name) {
    return new Explanation(
        holder, seq, since, why, movedBy, then, remedy, unhandled, Optional.of(name));
  }

  private static Explanation ofDelivery(
      FlowSituation situation, DeliveryStatus delivery, Optional<Epoch.Restored> restored) {
    var report = situation.report();
    if (!report.isOfRelay()) {
      return report.readers().isEmpty() && report.deleted().erasure().isEmpty()
          ? ReaderExplanation.unread(report)
          : ReaderExplanation.of(report, restored)
              .orElseGet(() -> ofCaller(situation, report.flow().seq() + 1, restored));
    }
    var upToApplied =
        DeletionExplanation.ofBase(situation, delivery)
            .orElseGet(() -> upToApplied(situation, delivery, restored));
    var ofRelay = situation.unhandled().map(upToApplied::with).orElse(upToApplied);
    boolean isDelivered = ofRelay.holder == Holder.CALLER || ofRelay.holder == Holder.NOBODY;
    return ReaderExplanation.of(report, restored).filter(ignored -> isDelivered).orElse(ofRelay);
  }

  /** If a later event is waiting too, its explanation comes first. */
  private Explanation with(UnhandledEvent event) {
    var explained =
        switch (holder) {
          case CALLER, NOBODY ->
              new Explanation(
                  Holder.CONSUMER,
                  event.seq(),
                  Optional.of(event.since()),
                  event.why(),
                  event.advice(),
                  "The subscription continues with this flow's events, in order.");
          case RELAY, CONSUMER, OPERATOR -> adding(event.why());
        };
    return explained.withUnhandled(Optional.of(event));
  }

  private static Explanation upToApplied(
      FlowSituation situation, DeliveryStatus delivery, Optional<Epoch.Restored> restored) {
    var report = situation.report();
    long seq = report.applied() + 1;
    if (situation.hasForeignSteps() && report.quarantined().isEmpty()) {
      return foreign(report);
    }
    if (report.diverged().isPresent()
        && report.quarantined().isEmpty()
        && report.stall().isEmpty()) {
      return diverged(report.diverged().get());
    }
    if (situation.next().isEmpty()) {
      return ofCaller(situation, seq, restored);
    }
    var next = situation.next().get();
    if (next.isDamaged()) {
      return stalled(
          seq,
          next.committedAt(),
          "The body of seq %d (%s) is damaged in the outbox.".formatted(seq, next.eventId()),
          Remedy.ofDamaged(report, next.eventId()));
    }
    if (seq > report.accepted()) {
      return report
          .quarantined()
          .map(refused -> refused(report, refused, seq))
          .orElseGet(() -> toDeliver(next, seq, delivery));
    }
    return report.stall().orElse(null) instanceof Stall.Blocked blocked
        ? blocked(blocked, situation)
        : toApply(next, seq);
  }

  private static Explanation ofCaller(
      FlowSituation situation, long seq, Optional<Epoch.Restored> restored) {
    if (situation.report().deleted().erasure().isPresent()) {
      return DeletionExplanation.ofEnded(situation.report(), restored);
    }
    var state = situation.report().flow().standing().state();
    var exceptions = situation.report().exceptions();
    var except =
        (exceptions.voided().isEmpty() ? "" : " or voided")
            + (exceptions.acknowledged().isEmpty() ? "" : " or acknowledged as a conflict");
    var kinds = situation.shape().stepsFrom(state);
    if (situation.shape().isFinal(state)) {
      return new Explanation(
          Holder.NOBODY,
          seq - 1,
          situation.report().appliedAt(),
          "The flow is " + state + " and finished: all its events are applied" + except + ".",
          "Nothing: the flow is in a final state.",
          "Nothing.");
    }
    if (restored.isPresent()) {
      return new Explanation(
          Holder.OPERATOR,
          seq,
          restored.map(Epoch.Restored::since),
          "The producer was restored to an older state and rejects new events.",
          "Run ./inorder resume to recover the missing events from the consumer and resume writes.",
          "New events can be committed again.");
    }
    return new Explanation(
        Holder.CALLER,
        seq,
        situation.report().appliedAt(),
        "All committed events are applied%s; seq %d is not committed yet.".formatted(except, seq),
        "An advance with expected_seq %d and %s."
            .formatted(
                seq - 1,
                kinds.isEmpty()
                    ? "any event of its type"
                    : kinds.stream().map(Kind::value).collect(joining(" or ", "kind ", ""))),
        situation.report().isOfRelay()
            ? "The event is committed, and a relay delivers it."
            : "The event is committed, and the readers fetch it.");
  }

  static Explanation refused(FlowReport report, Quarantined refused, long seq) {
    boolean isInvalid = refused.reason().equals(ReceiveWord.INVALID_EVENT.word());
    return stalled(
        seq,
        Optional.of(refused.since()),
        "The consumer rejected %s: %s.%s The flow is quarantined, so none of its events are delivered."
            .formatted(refused.eventId(), refused.reason(), isInvalid ? "" : OTHER_EVENT),
        Remedy.ofRefused(report, refused));
  }

  private static Explanation toDeliver(NextStep next, long seq, DeliveryStatus delivery) {
    var why = new StringBuilder("Seq %d (%s) is committed".formatted(seq, next.eventId()));
    why.append(" but not accepted yet.");
    if (delivery.attempts() > 1) {
      why.append(" Delivery has been attempted %d times.".formatted(delivery.attempts()));
    }
    if (delivery.inFlight()) {
      why.append(" It is in flight on a durable transport.");
    }
    delivery
        .failure()
        .ifPresent(failure ->
            why.append(" Delivery to the consumer is failing: ").append(failure).append('.'));
    delivery
        .silentSince()
        .ifPresent(since ->
            why.append(" No relay has polled for events since ")
                .append(since.truncatedTo(ChronoUnit.SECONDS))
                .append('.'));
    var movedBy =
        delivery.silentSince().isPresent()
            ? "Start a relay, or find out why it cannot reach the producer."
            : delivery.failure().map(Explanation::remedy).orElse("")
                + "A relay delivers it automatically and retries until it succeeds.";
    return new Explanation(
        Holder.RELAY, seq, next.committedAt(), why.toString(), movedBy, THEN_APPLIED);
  }

  private static String remedy(String failure) {
    return failure.equals(DeliveryStatus.AWAITS_WRITERS)
        ? "Wait until those transactions have ended; they have a backend_xid in pg_stat_activity. "
        : "Fix the consumer. ";
  }

  static Explanation blocked(Stall.Blocked blocked, FlowSituation situation) {
    return stalled(
        blocked.seq(),
        Optional.of(blocked.since()),
        "The consumer has accepted seq %d (%s) but cannot apply it: %s.%s"
            .formatted(
                blocked.seq(),
                blocked.eventId(),
                blocked.reason(),
                situation.violation().map(" %s."::formatted).orElse("")),
        Remedy.ofBlocked(blocked, situation));
  }

  private static Explanation toApply(NextStep next, long seq) {
    return new Explanation(
        Holder.CONSUMER,
        seq,
        next.acceptedAt(),
        "Seq %d (%s) is accepted but not yet reported as applied.".formatted(seq, next.eventId()),
        "The consumer applies it automatically, or on request with CONSUMER_APPLY=manual."
            + " If the consumer has lost the event, redeliver the flow's last event.",
        "Later events follow.");
  }

  private static Explanation diverged(FlowReport.Diverged diverged) {
    return new Explanation(
        Holder.OPERATOR,
        diverged.seq(),
        Optional.of(diverged.since()),
        "Diverged at seq %d: the events that the consumer applied differ from those that the producer committed."
            .formatted(diverged.seq()),
        "Run ./inorder check to find the first event that differs, then decide whether the producer or the consumer is right.",
        "Nothing happens automatically: applied events are not rolled back.");
  }

  /** Explains a flow whose consumer has events that did not come from this producer. */
  private static Explanation foreign(FlowReport report) {
    if (report.ahead() <= report.flow().seq()) {
      var stall = report.stall().orElseThrow();
      return stalled(
          stall.seq(), Optional.of(stall.since()), foreign(stall), Remedy.ofForeign(stall));
    }
    return new Explanation(
        Holder.OPERATOR,
        report.stall().map(Stall::seq).orElse(report.ahead() + 1),
        report.stall().map(Stall::since),
        "The consumer has applied this flow up to seq %d, but the producer is at seq %d."
            .formatted(report.ahead(), report.flow().seq()),
        "Find out whether the producer or the consumer was restored from a backup, or who else sends events for this flow.",
        "Nothing happens automatically. An event committed now may conflict with one at the same seq,"
            + " or cause other events to be applied.");
  }

  private static String foreign(Stall stall) {
    return switch (stall) {
      case Stall.Gap(long seq, var since, var isLost) ->
          "The consumer has events after seq %d, which is not committed. They did not come from this producer."
              .formatted(seq);
      case Stall.Blocked(long seq, var since, var event, var reason) ->
          "The consumer has seq %d (%s), which did not come from this producer, and cannot apply it: %s."
              .formatted(seq, event, reason);
    };
  }
}
