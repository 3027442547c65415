package dev.inorder.producer.inspect;

import static java.util.Comparator.comparingLong;

import dev.inorder.event.Fault;
import dev.inorder.event.FlowId;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.feed.ReaderStore;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Flow.Filter;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The flows and the overview of a producer without a relay, where an event is accepted or applied
 * once every reader of it says so.
 */
public record ReadersOnly(
    Flows flows, Overview overview, Supplier<List<ReaderStore.Status>> readers)
    implements Flows, Overview {
  private static final AdvanceOutcome BUILT_IN_REFUSAL =
      new AdvanceOutcome.Invalid(
          List.of(
              new Fault(
                  "/kind",
                  "must begin with a flow type, like order.placed: this producer has no relay, and readers get only typed events")));

  /** Refuses the built-in flow, whose events nothing would deliver without a relay. */
  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    var typed = requests.stream().filter(ReadersOnly::isTyped).toList();
    var outcomes =
        (typed.isEmpty() ? List.<AdvanceOutcome>of() : flows.advance(typed, room)).iterator();
    return requests.stream()
        .map(request -> isTyped(request) ? outcomes.next() : BUILT_IN_REFUSAL)
        .toList();
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return flows.find(flow).map(ReadersOnly::atAll);
  }

  @Override
  public Optional<FlowSituation> situation(FlowId flow) {
    return flows.situation(flow).map(ReadersOnly::atAll);
  }

  @Override
  public List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit) {
    return flows.list(filter, after, limit).stream().map(ReadersOnly::atAll).toList();
  }

  /** What waits for a reader is found among the stalled and the recent flows. */
  @Override
  public Seen look(Selection selection) {
    return switch (selection.show()) {
      case TO_SEND ->
          among(
              selection,
              Show.ALL,
              report -> !report.readers().isEmpty() && report.accepted() < report.flow().seq());
      case TO_APPLY -> among(selection, Show.ALL, report -> report.applied() < report.accepted());
      case ALL, ATTENTION, GAP, BLOCKED, QUARANTINED, UNHANDLED ->
          among(selection, selection.show(), ignored -> true);
    };
  }

  @Override
  public Totals totals() {
    return ofSlowest(overview.totals());
  }

  private static boolean isTyped(Advance request) {
    return request.event().kind().type().isPresent();
  }

  private Seen among(Selection selection, Show show, Predicate<FlowReport> isShown) {
    var seen =
        overview.look(
            new Selection(show, selection.beginning(), selection.limit(), selection.type()));
    var shown =
        seen.flows().stream()
            .map(ReadersOnly::atAll)
            .filter(each -> isShown.test(each.report()))
            .toList();
    return new Seen(
        ofSlowest(seen.totals()), shown, seen.hasMore() && shown.size() == seen.flows().size());
  }

  private Totals ofSlowest(Totals all) {
    var slowest = readers.get().stream().max(comparingLong(ReaderStore.Status::lag));
    return new Totals(
        all.committed(),
        all.oldest(),
        slowest.map(ReaderStore.Status::lag).orElse(0L),
        slowest.flatMap(ReaderStore.Status::oldestUnread),
        all.quarantined(),
        all.gapFlows(),
        all.blockedFlows(),
        all.divergedFlows(),
        all.unhandledFlows());
  }

  private static FlowReport atAll(FlowReport report) {
    return report.atReaders(ignored -> true).with(report.deleted().withoutRelay());
  }

  private static FlowSituation atAll(FlowSituation situation) {
    return new FlowSituation(
        atAll(situation.report()),
        situation.shape(),
        situation.timeout(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
