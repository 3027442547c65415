package dev.inorder.consumer.upstream;

import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes what {@link PageRule} decides on one page.
 *
 * @param shortcut present if events are applied in this transaction where possible
 */
record SqlPageIntake(
    Transaction tx, SqlInbox inbox, SqlFlowEnds ends, Optional<SqlApplyOnArrival> shortcut) {
  private static final Sql START =
      new Sql(
          "INSERT INTO flow_start (flow_id, seq) VALUES (?, ?) ON CONFLICT DO NOTHING",
          "INSERT INTO flow_start (flow_id, seq) SELECT * FROM unnest(?1::text[], ?2::bigint[]) ON CONFLICT DO NOTHING");

  /** Asking for the result before the commit would cost a round trip. */
  Supplier<StoredPage> store(
      List<ParkedFlow> requested, Feed.Page page, StoredFlows stored, Definition.From from) {
    var now = inbox.clock().instant();
    var rule = new PageRule(page, requested, stored, now);
    var repeated = rule.repeatedFlows();
    var plan =
        rule.plan(
            from, ends.in(tx), repeated.isEmpty() ? Map.of() : BaseTable.findAll(tx, repeated));
    var events = plan.events();
    var contexts = plan.contexts();
    var provenance = plan.provenance();
    var voided = provenance.voided().keySet();
    var arrivals =
        shortcut
            .filter(ignored -> !events.isEmpty())
            .map(each -> each.applier().arrivals(tx, stored.projections, stored.usedKinds));
    var inOrder =
        new SqlInbox.InOrder(
            // A page is retried without the shortcut after a failure, which a damaged projection
            // may have caused. Each seq is then looked up instead of trusting the projection.
            shortcut.isPresent() && stored.areNew(events),
            (event, entry) ->
                arrivals.isPresent()
                    && stored.isIdle(event.flowId())
                    && (voided.isEmpty() || !voided.contains(event))
                    && arrivals.get().offer(event, entry));
    List<ReceiveOutcome> outcomes =
        events.isEmpty()
            ? List.of()
            : inbox.receiveInOrder(tx, events, contexts, provenance, inOrder);
    var applied = arrivals.map(each -> shortcut.orElseThrow().write(tx, each, now));
    var caughtUp = rule.finish(plan, outcomes);
    tx.changeEach(
        START, plan.starts().stream().map(at -> List.of(at.flow().value(), at.seq())).toList());
    ParkedTable.put(tx, plan.parked().values());
    ParkedTable.remove(tx, caughtUp);
    return () ->
        new StoredPage(
            outcomes.stream().filter(ReceiveOutcome::isStored).toList(),
            contexts,
            voided,
            plan.parked().values().stream().filter(ParkedFlow::hasJustStalled).toList(),
            plan.ends(),
            applied.map(Supplier::get));
  }
}
