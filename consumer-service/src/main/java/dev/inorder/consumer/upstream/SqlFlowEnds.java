package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.FlowEnd;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.storage.Transaction;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Finds where flows end in the inbox. It remembers recent ones, because a flow with many unapplied
 * events would otherwise be read again for each page.
 */
final class SqlFlowEnds {
  private static final int READ_AT_ONCE = 500;
  private static final int REMEMBERED = 2_000;

  private final SequencedMap<FlowId, FlowEnd> recent = new LinkedHashMap<>();
  private long version = -1;

  /** Forgets everything if another replica or an operator has changed the inbox. */
  void continueAt(long stored) {
    if (stored != version) {
      recent.clear();
    }
  }

  void remember(long stored, Map<FlowId, FlowEnd> ends) {
    version = stored;
    ends.forEach(recent::putLast);
    while (recent.size() > REMEMBERED) {
      recent.pollFirstEntry();
    }
  }

  PageRule.Ends in(Transaction tx) {
    return (applied, known, lastSeq) -> {
      var start =
          known
              .or(() ->
                  Optional.ofNullable(recent.get(applied.flowId()))
                      .filter(end -> end.seq() > applied.lastSeq()))
              .orElseGet(() -> new FlowEnd(applied.lastSeq(), applied.history()));
      return extend(tx, applied.flowId(), start, lastSeq);
    };
  }

  /** Continues with the flow's unapplied events, up to a seq or a gap. */
  private static FlowEnd extend(Transaction tx, FlowId flow, FlowEnd start, long lastSeq) {
    var end = start;
    while (end.seq() < lastSeq) {
      var waiting =
          SqlUnappliedEvents.toApply(
              tx, flow, end.seq(), (int) Math.min(READ_AT_ONCE, lastSeq - end.seq()));
      if (waiting.isEmpty()) {
        return end;
      }
      for (var each : waiting) {
        long seq = each.header().seq();
        if (seq > lastSeq || (seq != end.seq() + 1 && each.header().base().isEmpty())) {
          return end;
        }
        end =
            each.load(tx)
                .intact()
                .map(end::then)
                .orElseGet(() -> new FlowEnd(seq, History.UNKNOWN));
      }
    }
    return end;
  }
}
