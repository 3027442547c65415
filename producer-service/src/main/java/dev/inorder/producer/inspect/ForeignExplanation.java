package dev.inorder.producer.inspect;

import dev.inorder.event.Holder;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.Stall;
import java.util.Optional;

/** Explains a flow whose consumer has events that did not come from this producer. */
final class ForeignExplanation {
  private ForeignExplanation() {}

  static Explanation diverged(FlowReport.Diverged diverged) {
    return new Explanation(
        Holder.OPERATOR,
        diverged.seq(),
        Optional.of(diverged.since()),
        "Diverged at seq %d: the events that the consumer applied differ from those that the producer committed."
            .formatted(diverged.seq()),
        "Run ./inorder check to find the first event that differs, then decide whether the producer or the consumer is right.",
        "Nothing happens automatically: applied events are not rolled back.");
  }

  static Explanation foreign(FlowReport report) {
    if (report.ahead() <= report.flow().seq()) {
      var stall = report.stall().orElseThrow();
      return Explanation.stalled(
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
