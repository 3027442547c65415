package dev.inorder.consumer.upstream;

import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.continuity.HistoryRule;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.model.FlowEnd;
import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.ParkedFlow.Reason;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which events of a page go to the inbox, and which flows are parked.
 *
 * @param requested the parked flows that the page was fetched for; empty if it continues the cursor
 */
record PageRule(Feed.Page page, List<ParkedFlow> requested, StoredFlows stored, Instant now) {
  /** Finds where a flow ends, going no further than a seq through its unapplied events. */
  interface Ends {
    FlowEnd find(Projection applied, Optional<FlowEnd> known, long lastSeq);
  }

  /** The flows that the page repeats applied events of. {@link #plan} needs their bases. */
  List<FlowId> repeatedFlows() {
    return page.entries().stream()
        .filter(entry -> stored.isApplied(entry.flow(), entry.seq()))
        .map(Feed.Entry::flow)
        .filter(flow -> !stored.acknowledged.containsKey(flow))
        .distinct()
        .toList();
  }

  PagePlan plan(Definition.From from, Ends ends, Map<FlowId, Base> bases) {
    var plan = new PagePlan();
    for (var entry : page.entries()) {
      var flow = entry.flow();
      if (isPassedOver(entry) || plan.parked().containsKey(flow)) {
        continue;
      }
      // Up to this seq, an operator has decided to keep the inbox's events instead.
      long kept = stored.acknowledged.getOrDefault(flow, 0L);
      var end =
          ends.find(
              stored.projections.getOrDefault(flow, Projection.unknown(flow)),
              Optional.ofNullable(plan.ends().get(flow)),
              Math.max(entry.seq() - 1, Math.min(entry.seq(), kept)));
      plan.ends().put(flow, end);
      if (isErasure(entry)
          ? isErasedOtherwise(entry)
          : kept > 0 && entry.seq() <= Math.min(kept, end.seq())) {
        continue;
      }
      // A reader from now fetches a flow's earlier events for its state, but hides them from
      // handlers. A base may stand for wanted events too, so hiding all before it would hide that
      // they are missed.
      if (from == Definition.From.NOW
          && requested.isEmpty()
          && end.seq() == 0
          && entry.seq() > 1
          && !entry.isBase()) {
        plan.starts().add(new FlowSeq(flow, entry.seq() - 1));
      }
      // After an acknowledged conflict the hashes always differ, and would park the flow again.
      add(
          plan,
          entry,
          kept > 0 ? new FlowEnd(end.seq(), History.UNKNOWN) : end,
          Optional.ofNullable(bases.get(flow)));
    }
    // An event that has conflicted once must not later pass for a duplicate of a deleted one.
    requested.stream()
        .filter(flow -> flow.reason() == Reason.SEQUENCE_CONFLICT)
        .flatMap(flow -> flow.event().stream())
        .forEach(event -> plan.conflictTimes().put(event, Provenance.ALWAYS));
    return plan;
  }

  /** No acknowledgement gives up an erasure. */
  private static boolean isErasure(Feed.Entry entry) {
    return entry.event().filter(event -> event.kind().isErasure()).isPresent();
  }

  /** Whether the inbox has applied another erasure, at the seq of this one or later. */
  private boolean isErasedOtherwise(Feed.Entry erasure) {
    var flow = stored.projections.get(erasure.flow());
    return flow != null
        && flow.standing().equals(FlowType.ERASED)
        && (flow.lastSeq() > erasure.seq()
            || (flow.lastSeq() == erasure.seq() && flow.history().contradicts(erasure.history())));
  }

  /** A parked flow's events are fetched by seq, and an erasure needs a flow to erase. */
  private boolean isPassedOver(Feed.Entry entry) {
    var flow = entry.flow();
    boolean isStored = stored.projections.containsKey(flow) || stored.unapplied.contains(flow);
    return requested.isEmpty()
        && (stored.parked.contains(flow) || (entry.isOnlyIfStored() && !isStored));
  }

  private void add(PagePlan plan, Feed.Entry entry, FlowEnd end, Optional<Base> base) {
    boolean hasGap = entry.seq() > end.seq() + 1 && !entry.isBase();
    if (hasGap || entry.event().isEmpty()) {
      // A damaged row is parked even if its seq is an old one, because the seq may be the damage.
      var reason = hasGap ? Reason.MISSING : Reason.DAMAGED;
      plan.park(ParkedFlow.at(entry.flow(), end.seq() + 1, Optional.empty(), reason, now));
      return;
    }
    var event = entry.event().get();
    switch (HistoryRule.check(event, entry.history(), end, base)) {
      case HistoryRule.Diverged ignored -> park(plan, event, Reason.DIVERGED);
      case HistoryRule.SeqReused(var next) ->
          receive(plan, entry, next, Optional.of(Provenance.ALWAYS));
      case HistoryRule.Consistent(var next) -> receive(plan, entry, next, entry.conflictsBefore());
    }
  }

  private static void receive(
      PagePlan plan, Feed.Entry entry, FlowEnd end, Optional<Instant> conflictTime) {
    plan.received().add(entry);
    plan.ends().put(entry.flow(), end);
    conflictTime.ifPresent(
        time -> plan.conflictTimes().put(entry.event().orElseThrow().eventId(), time));
  }

  /**
   * Parks the flows whose events the inbox has rejected, and the requested ones that still lack
   * some.
   *
   * @return the requested flows that have caught up
   */
  List<FlowId> finish(PagePlan plan, List<ReceiveOutcome> outcomes) {
    for (int i = 0; i < outcomes.size(); i++) {
      var event = plan.received().get(i).event().orElseThrow();
      reason(outcomes.get(i)).ifPresent(reason -> park(plan, event, reason));
    }
    // The end of such a flow may include an event that the inbox does not have.
    plan.ends().keySet().removeAll(plan.parked().keySet());
    var lastSeqs =
        page.entries().stream().collect(toMap(Feed.Entry::flow, Feed.Entry::seq, Math::max));
    List<FlowId> caughtUp = new ArrayList<>();
    for (var flow :
        requested.stream().filter(each -> page.ends().containsKey(each.flow())).toList()) {
      var id = flow.flow();
      long next = lastSeqs.getOrDefault(id, flow.seq() - 1) + 1;
      if (next <= page.ends().getOrDefault(id, 0L)) {
        plan.park(ParkedFlow.at(id, next, Optional.empty(), Reason.MISSING, now));
      } else if (flow.reason() == Reason.SEQUENCE_CONFLICT
          && next == flow.seq()
          && page.lag() > 0) {
        // A reread of the feed has yet to reach the conflicting event. It would come without the
        // record of its conflict, and could be dropped as a duplicate, so the flow stays parked.
        plan.park(ParkedFlow.at(id, next, flow.event(), flow.reason(), now));
      }
      if (plan.parked().computeIfPresent(id, (ignored, again) -> again.after(flow, now)) == null) {
        caughtUp.add(id);
      }
    }
    return caughtUp;
  }

  private static Optional<Reason> reason(ReceiveOutcome outcome) {
    return switch (outcome) {
      case ReceiveOutcome.Accepted ignored -> Optional.empty();
      case ReceiveOutcome.Duplicate ignored -> Optional.empty();
      case ReceiveOutcome.IdConflict ignored -> Optional.of(Reason.ID_CONFLICT);
      case ReceiveOutcome.SequenceConflict ignored -> Optional.of(Reason.SEQUENCE_CONFLICT);
      case ReceiveOutcome.InboxFull ignored -> Optional.of(Reason.INBOX_FULL);
      case ReceiveOutcome.InvalidEvent ignored -> Optional.of(Reason.DAMAGED);
    };
  }

  private void park(PagePlan plan, Event event, Reason reason) {
    plan.park(
        ParkedFlow.at(event.flowId(), event.seq(), Optional.of(event.eventId()), reason, now));
  }
}
