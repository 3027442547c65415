package dev.inorder.producer;

import dev.inorder.flowtypes.retention.DeletionStore;
import dev.inorder.flowtypes.retention.DeletionTelemetry;
import dev.inorder.flowtypes.retention.EventDeleter;
import dev.inorder.flowtypes.retention.RetentionRoutes;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.feed.Numbering;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.retention.ErasureRoutes;
import dev.inorder.producer.retention.ErasureStore;
import dev.inorder.producer.retention.SqlOutboxHolds;
import dev.inorder.producer.retention.SqlOutboxLedger;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/** The wiring of retention and erasure. */
record DeletionWiring(EventDeleter loop, ErasureStore erasures, InstantSource clock) {
  static DeletionWiring of(
      ProducerEngine engine,
      ProducerSettings settings,
      DeliveryMode mode,
      RestoreDetector recovery,
      InstantSource clock,
      KitTelemetry kit) {
    var database = engine.database();

    var deletions =
        new DeletionStore(
            database,
            () -> {
              // A base keeps the number of its last event, also for readers that come later.
              engine.numbering().ifPresent(Numbering::catchUp);
              return new SqlOutboxLedger(
                  database, clock, new SqlOutboxHolds(mode.retention(), recovery.isRestored()));
            });
    var telemetry = new DeletionTelemetry(kit, "producer");
    var loop = new EventDeleter(deletions, settings.retention(), clock, telemetry);
    telemetry.show(() -> List.of(loop), clock);
    return new DeletionWiring(loop, new ErasureStore(database, clock, recovery::isRestored), clock);
  }

  List<Route> routes(Flows flows, CommitNotifier notifier) {
    Consumer<List<AdvanceOutcome>> appended =
        outcomes -> {
          notifier.backlog().comeBack(outcomes.size());
          notifier.advanced(outcomes);
          loop.wake();
        };
    return Route.join(
        new RetentionRoutes(loop, clock).routes(),
        new ErasureRoutes(erasures, flows, appended).routes());
  }
}
