package dev.inorder.consumer.store;

import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.History;
import dev.inorder.storage.Snapshot;
import java.util.Optional;

/** Tells by a flow's history digest which event was applied where the stored body is damaged. */
final class SqlAppliedHistory {
  /** The whole flow is read inside a write transaction, so there are limits. */
  private static final int EVENT_LIMIT = 10_000;

  private static final int CHARACTER_LIMIT = 32 << 20;
  private static final int PAGE = 500;

  private SqlAppliedHistory() {}

  /** Empty if the flow is too large, has no digest, or has another damaged event. */
  static Optional<Boolean> includes(Snapshot view, Event event) {
    var flow = ProjectionTable.get(view, event.flowId());
    var base = BaseTable.find(view, event.flowId());
    var history = base.map(Base::history).orElse(History.START);
    long first = base.map(Base::seq).orElse(0L);
    long seq = first;
    long characters = 0;
    while (seq < flow.lastSeq()) {
      var page =
          SqlInboxPages.listBySeq(
              view, flow.flowId(), seq, Math.clamp(flow.lastSeq() - seq, 1, PAGE));
      if (page.isEmpty() || flow.lastSeq() - first > EVENT_LIMIT || characters > CHARACTER_LIMIT) {
        return Optional.empty();
      }
      for (var entry : page) {
        var step = entry.names(event) ? Optional.of(event) : entry.intact();
        history = step.map(history::then).orElse(History.UNKNOWN);
        characters += entry.body().length();
        seq = entry.seq();
      }
    }
    return history.digest().flatMap(digest -> flow.history().digest().map(digest::equals));
  }
}
