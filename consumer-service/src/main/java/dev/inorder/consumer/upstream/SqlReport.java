package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.model.UnhandledEvent;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists the flows that are behind the cursor, which lets the producer derive every flow's progress.
 */
final class SqlReport {
  private static final int LIMIT = FeedLimits.REPORTED_FLOWS;

  private static final String STALLED =
      "SELECT (SELECT count(*) FROM (SELECT 1 FROM stall LIMIT 10000) AS stalls) + "
          + ParkedTable.STALLED;

  private SqlReport() {}

  /**
   * Reads the report.
   *
   * @param parked the first parked flows of the scope's range, one more than the limit if there are
   *     so many
   */
  static UpstreamStore.Report of(
      Snapshot view,
      UpstreamStore.Scope scope,
      List<ParkedFlow> parked,
      List<UnhandledEvent> unhandled) {
    var after = scope.after();
    var behind = find(view, SqlUnappliedEvents.flowsToApply(view, after, LIMIT + 1), parked);
    Optional<FlowId> through =
        behind.size() > LIMIT
            ? behind.keySet().stream().sorted().skip(LIMIT - 1).findFirst()
            : Optional.empty();
    boolean isWhole = after.isEmpty() && through.isEmpty();
    long stalled =
        isWhole
            ? behind.values().stream().filter(BehindFlow::isStalled).count()
            : view.one(STALLED, row -> row.integer(1));
    if (!isWhole && !scope.named().isEmpty()) {
      var flows = List.copyOf(scope.named());
      behind.putAll(
          find(
              view,
              SqlUnappliedEvents.among(view, flows),
              ParkedTable.findAll(view, flows).values()));
    }
    for (var event : unhandled) {
      var known = behind.get(event.flow());
      if (known == null || !known.isStalled()) {
        behind.merge(event.flow(), of(event), SqlReport::both);
        stalled++;
      }
    }
    var inRange =
        behind.values().stream()
            .filter(flow -> after.filter(id -> flow.flow().compareTo(id) <= 0).isEmpty())
            .filter(flow -> through.filter(id -> flow.flow().compareTo(id) > 0).isEmpty())
            .toList();
    behind.keySet().retainAll(Set.copyOf(scope.named()));
    return new UpstreamStore.Report(after, through, inRange, behind, stalled);
  }

  private static Map<FlowId, BehindFlow> find(
      Snapshot view, List<FlowId> unapplied, Collection<ParkedFlow> parked) {
    Map<FlowId, BehindFlow> behind = new LinkedHashMap<>();
    if (!unapplied.isEmpty()) {
      StallTable.findAll(view, unapplied).forEach(stall -> behind.put(stall.flowId(), of(stall)));
      var moving = unapplied.stream().filter(flow -> !behind.containsKey(flow)).toList();
      var projections = ProjectionTable.findAll(view, moving);
      moving.forEach(flow ->
          behind.put(flow, applying(projections.getOrDefault(flow, Projection.unknown(flow)))));
    }
    parked.forEach(flow -> behind.merge(flow.flow(), of(flow), SqlReport::both));
    return behind;
  }

  /** The first stall is shown, and the lower bounds count. */
  private static BehindFlow both(BehindFlow one, BehindFlow other) {
    var shown = one.isStalled() ? one : other;
    return new BehindFlow(
        shown.flow(),
        shown.seq(),
        Math.min(one.accepted(), other.accepted()),
        Math.min(one.applied(), other.applied()),
        shown.cause(),
        shown.reason(),
        shown.event(),
        shown.detail(),
        shown.since());
  }

  private static BehindFlow applying(Projection flow) {
    return new BehindFlow(
        flow.flowId(),
        flow.nextSeq(),
        BehindFlow.UNBOUNDED,
        flow.lastSeq(),
        BehindFlow.Cause.APPLYING,
        "ready",
        Optional.empty(),
        Optional.empty(),
        Instant.EPOCH);
  }

  private static BehindFlow of(Stall stall) {
    return switch (stall.step()) {
      case StepOutcome.Gap(long seq) ->
          new BehindFlow(
              stall.flowId(),
              seq,
              seq - 1,
              seq - 1,
              BehindFlow.Cause.GAP,
              "missing",
              Optional.empty(),
              Optional.empty(),
              stall.since());
      case StepOutcome.Blocked(var event, long seq, var reason) ->
          new BehindFlow(
              stall.flowId(),
              seq,
              BehindFlow.UNBOUNDED,
              seq - 1,
              BehindFlow.Cause.BLOCKED,
              reason.word(),
              Optional.of(event),
              Optional.empty(),
              stall.since());
    };
  }

  private static BehindFlow of(ParkedFlow flow) {
    return new BehindFlow(
        flow.flow(),
        flow.seq(),
        flow.seq() - 1,
        flow.seq() - 1,
        flow.isStalled() ? BehindFlow.Cause.PARKED : BehindFlow.Cause.APPLYING,
        flow.reason().word(),
        flow.event(),
        Optional.of(flow.detail()),
        flow.since());
  }

  private static BehindFlow of(UnhandledEvent event) {
    var detail =
        "Subscription " + event.subscription() + event.reason().map(": "::concat).orElse(".");
    return new BehindFlow(
        event.flow(),
        event.seq(),
        BehindFlow.UNBOUNDED,
        BehindFlow.UNBOUNDED,
        BehindFlow.Cause.UNHANDLED,
        event.cause().word(),
        Optional.empty(),
        Optional.of(detail),
        event.since());
  }
}
