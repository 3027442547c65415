package dev.inorder.producer;

import dev.inorder.event.ReceiveWord;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.producer.append.Backlog;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.inspect.Overview;
import dev.inorder.producer.inspect.Overview.Totals;
import dev.inorder.producer.inspect.SqlTruncatedFlows;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.PairingStore;
import dev.inorder.storage.Database;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;

/** How the producer stands now, as metrics. */
record ProducerGauges(MeterRegistry registry, InstantSource clock) {
  /** The result codes of the inbox that quarantine an event. */
  private static final List<ReceiveWord> REFUSALS =
      List.of(ReceiveWord.ID_CONFLICT, ReceiveWord.SEQUENCE_CONFLICT, ReceiveWord.INVALID_EVENT);

  void show(Overview overview) {
    var gauges =
        new Gauges<>(registry, overview::totals)
            .show("inorder.events.committed", "Total events committed", Totals::committed)
            .show(
                "inorder.outbox.kept.seconds",
                "Age of the oldest event not yet archived",
                totals -> Gauges.secondsSince(clock, totals.oldest()))
            .show(
                "inorder.outbox.oldest.seconds",
                "Age of the oldest event not yet accepted",
                totals -> Gauges.secondsWaiting(clock, totals.oldestToSend()))
            .show(
                "inorder.flows.diverged",
                "Flows whose applied events differ from the committed ones",
                Totals::divergedFlows);
    for (var reason : REFUSALS) {
      gauges.show(
          "inorder.flows.quarantined",
          "Flows quarantined because the consumer rejected an event",
          Tags.of("reason", reason.word()),
          totals -> totals.quarantined().getOrDefault(reason, 0L));
    }
  }

  void showRelay(Backlog backlog, Dispatch dispatch, PairingStore pairings) {
    new Gauges<>(registry, backlog::events)
        .show("inorder.outbox.backlog", "Committed events not yet accepted", Long::doubleValue)
        .show(
            "inorder.outbox.backlog.limit",
            "The backlog at which HTTP advances are rejected",
            ignored -> backlog.limit());
    new Gauges<>(registry, dispatch::silentSince)
        .show(
            "inorder.relay.silent.seconds",
            "Seconds since a relay last polled for events; 0 while relays are polling",
            since -> Gauges.secondsWaiting(clock, since));
    new Gauges<>(registry, pairings::awaitsDisplaced)
        .show(
            "inorder.consumer.displaced",
            "1 if another consumer has recently taken over",
            isDisplaced -> isDisplaced ? 1 : 0);
  }

  void showSlowestReader(Overview overview) {
    new Gauges<>(registry, overview::totals)
        .show("inorder.outbox.backlog", "Committed events not yet accepted", Totals::toSend);
  }

  void show(RestoreDetector recovery) {
    new Gauges<>(registry, recovery::isRestored)
        .show(
            "inorder.restored",
            "1 while a restored producer rejects new events, otherwise 0",
            isRestored -> isRestored ? 1 : 0);
  }

  void showTruncatedFlows(Database database, Logger log) {
    var flows =
        new SqlTruncatedFlows(
            database,
            flow ->
                LogMembers.of(log.atError(), flow)
                    .log("truncated: the last event of flow {} is missing from the outbox", flow));
    new Gauges<>(registry, flows::checkNextPage)
        .show(
            "inorder.flows.truncated",
            "Flows whose last event was manually deleted from the outbox",
            Integer::doubleValue);
  }
}
