package dev.inorder.producer;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Holder;
import dev.inorder.event.Kind;
import dev.inorder.event.ReceiveWord;
import dev.inorder.producer.FlowReport.Quarantined;
import dev.inorder.producer.Situation.NextStep;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Whose move it is in a flow, in sentences for people. Everything is said of one step: the one
 * behind the last applied.
 *
 * @param seq the step that is waited for
 * @param since since when it stands like this, where that is known
 * @param movedBy what would make it go on
 * @param then what happens then
 * @param remedy the operator action that fits, if one does
 */
public record Explanation(
    Holder holder,
    long seq,
    Optional<Instant> since,
    String why,
    String movedBy,
    String then,
    Optional<Remedy> remedy) {

  private static final String OTHER_EVENT =
      " It has another event of this id or step, which may have taken effect.";
  private static final String THEN_APPLIED = "The consumer applies it, and the steps behind it.";

  private Explanation(
      Holder holder, long seq, Optional<Instant> since, String why, String movedBy, String then) {
    this(holder, seq, since, why, movedBy, then, Optional.empty());
  }

  private static Explanation stalled(long seq, Optional<Instant> since, String why, Remedy remedy) {
    var then =
        switch (remedy.action()) {
          case VOID -> "The step is applied, or skipped if you void it. Later steps follow.";
          case EVICT ->
              "The consumer's event is kept as evidence, and the producer's takes its place.";
          case ACKNOWLEDGE -> "Later events are delivered. This one stays unaccepted.";
          case REPAIR -> "The event can be delivered again.";
          case RETRY -> "It is sent again. If it is refused again, the flow stays where it is.";
        };
    return new Explanation(
        Holder.OPERATOR, seq, since, why, remedy.advice(), then, Optional.of(remedy));
  }

  /**
   * Explains where a flow stands; first match first.
   *
   * @param restored that the producer was restored and has not gone on yet, if so
   */
  public static Explanation of(
      Situation situation, Delivery delivery, Optional<Epoch.Restored> restored) {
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
          "The body of step %d (%s) is damaged in the outbox.".formatted(seq, next.eventId()),
          Remedy.ofDamaged(report, next.eventId()));
    }
    if (seq > report.accepted()) {
      return report
          .quarantined()
          .map(refused -> refused(report, refused, seq))
          .orElseGet(() -> delivery.isHeld() ? held(next, seq) : toDeliver(next, seq, delivery));
    }
    return report.stall().orElse(null) instanceof Stall.Blocked blocked
        ? blocked(blocked, next, report.flow().type())
        : toApply(next, seq);
  }

  private static Explanation diverged(FlowReport.Diverged diverged) {
    return new Explanation(
        Holder.OPERATOR,
        diverged.seq(),
        Optional.of(diverged.since()),
        "Diverged at seq %d: the consumer has applied other steps than are committed here."
            .formatted(diverged.seq()),
        "./inorder check names the first one that differs. Find out which side is right.",
        "Nothing by itself: what took effect stays.");
  }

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
        "The consumer has applied step %d of this flow, and the producer has committed %d in all."
            .formatted(report.ahead(), report.flow().seq()),
        "Find out which of the two was restored from a backup, or who else sends steps of this flow.",
        "Nothing by itself. A step that is committed now may meet another in its place, or let"
            + " others take effect.");
  }

  private static String foreign(Stall stall) {
    return switch (stall) {
      case Stall.Gap(long seq, _, _) ->
          "The consumer has steps behind step %d, which is not committed. They did not come from this producer."
              .formatted(seq);
      case Stall.Blocked(long seq, _, var event, var reason) ->
          "The consumer has step %d (%s), which did not come from this producer, and cannot apply it: %s."
              .formatted(seq, event, reason);
    };
  }

  private static Explanation ofCaller(
      Situation situation, long seq, Optional<Epoch.Restored> restored) {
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
          "The flow is " + state + " and finished: all its steps are applied" + except + ".",
          "Nothing: no step leads on from here.",
          "Nothing.");
    }
    if (restored.isPresent()) {
      return new Explanation(
          Holder.OPERATOR,
          seq,
          restored.map(Epoch.Restored::since),
          "The producer was restored to an older state, and commits nothing new.",
          "./inorder resume brings back what the consumer has, and lets the producer go on.",
          "Steps are committed again.");
    }
    return new Explanation(
        Holder.CALLER,
        seq,
        situation.report().appliedAt(),
        "All that is committed is applied%s; step %d is not committed yet.".formatted(except, seq),
        "An advance with expected_seq %d and %s."
            .formatted(
                seq - 1,
                kinds.isEmpty()
                    ? "any event of its type"
                    : kinds.stream().map(Kind::value).collect(joining(" or ", "the kind ", ""))),
        "It is committed, and a relay delivers it.");
  }

  private static Explanation refused(FlowReport report, Quarantined refused, long seq) {
    boolean isInvalid = refused.reason().equals(ReceiveWord.INVALID_EVENT.word());
    return stalled(
        seq,
        Optional.of(refused.since()),
        "The consumer refuses %s: %s.%s Nothing of this flow is sent on."
            .formatted(refused.eventId(), refused.reason(), isInvalid ? "" : OTHER_EVENT),
        Remedy.ofRefused(report, refused));
  }

  private static Explanation held(NextStep next, long seq) {
    return new Explanation(
        Holder.OPERATOR,
        seq,
        next.committedAt(),
        "Step %d (%s) is committed and held: the consumer has not announced the capability typed_events."
            .formatted(seq, next.eventId()),
        "Run a relay that reaches the consumer. If one does, upgrade the consumer to a version"
            + " with flow types.",
        "The held events are delivered automatically.");
  }

  private static Explanation toDeliver(NextStep next, long seq, Delivery delivery) {
    var why = new StringBuilder("Step %d (%s) is committed".formatted(seq, next.eventId()));
    why.append(" and not accepted yet.");
    if (delivery.attempts() > 1) {
      why.append(" Its delivery was begun %d times.".formatted(delivery.attempts()));
    }
    if (delivery.onTheRoad()) {
      why.append(" It is on its way, on a road that keeps it.");
    }
    delivery
        .failure()
        .ifPresent(failure -> why.append(" The consumer fails: ").append(failure).append('.'));
    delivery
        .silentSince()
        .ifPresent(since ->
            why.append(" No relay has asked for events since ")
                .append(since.truncatedTo(ChronoUnit.SECONDS))
                .append('.'));
    var movedBy =
        delivery.silentSince().isPresent()
            ? "Start a relay, or find out why it does not reach the producer."
            : (delivery.failure().isPresent() ? "Have the consumer work again. " : "")
                + "A relay delivers it by itself, and tries again for as long as it takes.";
    return new Explanation(
        Holder.RELAY, seq, next.committedAt(), why.toString(), movedBy, THEN_APPLIED);
  }

  private static Explanation blocked(Stall.Blocked blocked, NextStep step, Optional<String> type) {
    return stalled(
        blocked.seq(),
        Optional.of(blocked.since()),
        "The consumer has step %d (%s) and cannot apply it: %s."
            .formatted(blocked.seq(), blocked.eventId(), blocked.reason()),
        Remedy.ofBlocked(blocked, step, type));
  }

  private static Explanation toApply(NextStep next, long seq) {
    return new Explanation(
        Holder.CONSUMER,
        seq,
        next.acceptedAt(),
        "Step %d (%s) is accepted, and not applied as far as is known."
            .formatted(seq, next.eventId()),
        "The consumer applies it by itself, or, with CONSUMER_APPLY=manual, when it is asked to."
            + " If it has lost the step, have the last event of the flow sent again.",
        "The steps behind it follow.");
  }
}
