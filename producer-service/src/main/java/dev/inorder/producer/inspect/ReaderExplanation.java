package dev.inorder.producer.inspect;

import static java.util.Comparator.comparing;

import dev.inorder.event.Holder;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.producer.continuity.Epoch;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.ReaderProgress;
import java.util.Optional;

/** Explains a flow that waits for a reader. */
final class ReaderExplanation {
  private ReaderExplanation() {}

  /** Of the first stalled reader, or else of the slowest; empty if all have applied everything. */
  static Optional<Explanation> of(FlowReport report, Optional<Epoch.Restored> restored) {
    return report.readers().stream()
        .filter(reader -> reader.stalled().isPresent() || reader.applied() < report.flow().seq())
        .min(
            comparing((ReaderProgress reader) -> reader.stalled().isEmpty())
                .thenComparingLong(ReaderProgress::applied))
        .map(reader ->
            reader
                .stalled()
                .map(flow -> stalled(reader.name(), flow))
                .orElseGet(() -> behind(reader, report, restored)));
  }

  /** For a producer without a relay. */
  static Explanation unread(FlowReport report) {
    var flow = report.flow();
    long deleted = report.deleted().baseSeq();
    var why =
        flow.type()
            .map(type ->
                "%s no reader reads this flow: none reads the type %s, or all began after its last event."
                    .formatted(
                        deleted == 0
                            ? "Seq 1 is committed, but"
                            : "The events up to seq " + deleted + " are deleted, and",
                        type))
            .orElse("The flow has no type, so only a relay can deliver it, and the relay is off.");
    var advice =
        flow.type().isPresent()
            ? "If a service needs it, add this producer to its upstreams with from: beginning."
            : "Run the producer with a relay.";
    return new Explanation(
        Holder.NOBODY,
        1,
        Optional.empty(),
        why,
        advice,
        deleted == 0
            ? "The flow's events are delivered in order."
            : "The reader starts at the base of the deleted events, and gets the later ones in order.");
  }

  private static String whyBehind(ReaderProgress reader, FlowReport report) {
    long seq = reader.applied() + 1;
    long deleted = report.deleted().baseSeq();
    boolean isErasure = report.deleted().erasure().equals(Optional.of(seq));
    if (isErasure && seq <= reader.accepted()) {
      return DeletionExplanation.accepted("Reader " + reader.name(), seq);
    }
    if (seq <= deleted && seq > reader.accepted()) {
      return "Reader %s needs seq %d, but the events up to seq %d were deleted. It gets their base instead."
          .formatted(reader.name(), seq, deleted);
    }
    return "%s %d is committed, but reader %s has not yet reported it as %s."
        .formatted(
            isErasure ? "The erasure at seq" : "Seq",
            seq,
            reader.name(),
            seq > reader.accepted() ? "accepted" : "applied");
  }

  private static Explanation behind(
      ReaderProgress reader, FlowReport report, Optional<Epoch.Restored> restored) {
    long seq = reader.applied() + 1;
    var why = whyBehind(reader, report);
    return new Explanation(
            restored.isPresent() ? Holder.OPERATOR : Holder.CONSUMER,
            seq,
            restored.map(Epoch.Restored::since),
            why,
            restored.isPresent()
                ? "Run ./inorder resume: a restored producer serves no reader."
                : "The reader fetches and applies it automatically. ./inorder readers shows its lag and last contact. If this lasts without any lag, run ./inorder check.",
            report.deleted().erasure().isPresent()
                ? "The reader deletes the flow's payloads, and applies the erasure."
                : "Later events follow.")
        .withReader(reader.name());
  }

  private static Explanation stalled(String reader, BehindFlow flow) {
    var what =
        switch (flow.cause()) {
          case PARKED -> "Reader %s has parked the flow at seq %d: %s.";
          case BLOCKED -> "Reader %s has accepted seq %d but cannot apply it: %s.";
          case GAP, APPLYING -> "Reader %s waits for seq %d: %s.";
          case UNHANDLED -> "Reader %s has applied seq %d but not handled it: %s.";
        };
    return new Explanation(
            flow.cause() == BehindFlow.Cause.UNHANDLED ? Holder.CONSUMER : Holder.OPERATOR,
            flow.seq(),
            Optional.of(flow.since()),
            flow.reason().equals(DeletionExplanation.HISTORY_GONE)
                ? DeletionExplanation.historyGone("Reader " + reader, flow.seq())
                : what.formatted(reader, flow.seq(), flow.reason())
                    + flow.detail().map(" "::concat).orElse(""),
            "Run ./inorder explain with --source at %s, which names the remedy.".formatted(reader),
            "The reader continues with this flow's events, in order. Other readers are not affected.")
        .withReader(reader);
  }
}
