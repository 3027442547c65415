package dev.inorder.consumer.upstream;

import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.retention.OwnErasureStore;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The general path of a page: it writes what {@link PageRule} decides, and applies nothing. */
record SqlPageIntake(Transaction tx, SqlInbox inbox, SqlFlowEnds ends) {
  /** The rows have the columns of a projection, and a last one that says what they are. */
  private static final Sql STORED =
      SqlUnappliedEvents.onPending(
          """
          SELECT flow_id, last_seq, state, amount, history, type, 'projection' AS found FROM projection WHERE flow_id IN (?1)
          UNION ALL SELECT flow_id, 0, NULL, 0, NULL, NULL, 'parked' FROM parked WHERE flow_id IN (?1)
          UNION ALL SELECT flow_id, seq, NULL, 0, NULL, NULL, 'acknowledged' FROM act WHERE flow_id IN (?1) AND act = 'acknowledge'
          UNION ALL SELECT flow_id, 0, NULL, 0, NULL, NULL, 'unapplied' FROM act WHERE flow_id IN (?1) AND act = 'evict'
          UNION ALL SELECT value, 0, NULL, 0, NULL, NULL, 'unapplied' FROM json_each(?1)
            WHERE (SELECT seq FROM %1$s WHERE state <> 'applied' AND flow_id = value ORDER BY seq DESC LIMIT 1) > 0\
          """);

  private static final Sql START =
      new Sql(
          "INSERT INTO flow_start (flow_id, seq) VALUES (?, ?) ON CONFLICT DO NOTHING",
          "INSERT INTO flow_start (flow_id, seq) SELECT * FROM unnest(?1::text[], ?2::bigint[]) ON CONFLICT DO NOTHING");

  private static final Signature ERASED_AT_PRODUCER =
      new Signature("consumer", "the producer has erased the flow at a seq that is taken here");

  StoredPage store(List<ParkedFlow> requested, Feed.Page page, Definition.From from) {
    var stored = stored(page);
    var rule = new PageRule(page, requested, stored, inbox.clock().instant());
    var repeated = rule.repeatedFlows();
    var plan =
        rule.plan(
            from, ends.in(tx), repeated.isEmpty() ? Map.of() : BaseTable.findAll(tx, repeated));
    var events = plan.events();
    var contexts = plan.contexts();
    var provenance = plan.provenance();
    List<ReceiveOutcome> outcomes =
        events.isEmpty() ? List.of() : inbox.receiveInOrder(tx, events, contexts, provenance);
    var caughtUp = rule.finish(plan, outcomes);
    tx.changeEach(
        START, plan.starts().stream().map(at -> List.of(at.flow().value(), at.seq())).toList());
    ParkedTable.put(tx, plan.parked().values());
    ParkedTable.remove(tx, caughtUp);
    return new StoredPage(
        Stream.concat(
                outcomes.stream().filter(ReceiveOutcome::isStored),
                erase(outcomes, stored).stream())
            .toList(),
        contexts,
        provenance.voided().keySet(),
        plan.parked().values().stream().filter(ParkedFlow::hasJustStalled).toList(),
        plan.ends(),
        Optional.empty());
  }

  /**
   * An erasure whose seq an applied event has taken can never be accepted, so the inbox appends its
   * own. The flow stays parked until that is applied.
   */
  private List<ReceiveOutcome> erase(List<ReceiveOutcome> outcomes, StoredFlows stored) {
    List<ReceiveOutcome> own = new ArrayList<>();
    for (var outcome : outcomes) {
      if (outcome instanceof ReceiveOutcome.SequenceConflict(var event, _, _)
          && event.kind().isErasure()
          && stored.isApplied(event.flowId(), event.seq())) {
        OwnErasureStore.append(tx, inbox, event.flowId(), ERASED_AT_PRODUCER)
            .map(ReceiveOutcome.Accepted::new)
            .ifPresent(own::add);
      }
    }
    return own;
  }

  private StoredFlows stored(Feed.Page page) {
    var stored = new StoredFlows();
    var flows = page.entries().stream().map(entry -> entry.flow().value()).distinct().toList();
    if (!flows.isEmpty()) {
      var _ = tx.list(STORED.in(tx), row -> add(stored, row), flows);
    }
    return stored;
  }

  private static boolean add(StoredFlows to, Row row) {
    var flow = new FlowId(row.text("flow_id"));
    switch (row.text("found")) {
      case "projection" -> to.projections.put(flow, ProjectionTable.projection(row));
      case "parked" -> to.parked.add(flow);
      case "unapplied" -> to.unapplied.add(flow);
      default -> to.acknowledged.merge(flow, row.integer("last_seq"), Math::max);
    }
    return true;
  }
}
