package dev.inorder.producer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.kit.service.Loop;
import dev.inorder.producer.append.Backlog;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.continuity.ReaderCopyStore;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.feed.FeedHead;
import dev.inorder.producer.feed.ReaderStore;
import dev.inorder.producer.inspect.Overview;
import dev.inorder.producer.inspect.ReadersOnly;
import dev.inorder.producer.inspect.SqlOverview;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.PairingStore;
import dev.inorder.producer.relay.ProgressStore;
import dev.inorder.producer.relay.RelayRoutes;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.relay.postgres.UnqueuedTable;
import dev.inorder.producer.retention.SqlOutboxHolds;
import java.time.InstantSource;
import java.util.Optional;

/** What differs between a producer whose events a relay pushes, and one that only has readers. */
sealed interface DeliveryMode {
  /** What both modes are built from. */
  record Parts(
      ProducerEngine engine, RestoreDetector detector, FeedHead head, ReaderStore readers) {}

  static DeliveryMode of(ProducerSettings settings, Parts parts) {
    return settings.hasRelay() ? WithRelay.of(parts, settings) : WithoutRelay.of(parts);
  }

  Backlog backlog();

  Flows flows();

  Overview overview();

  /** Wakes the readers, because events were committed. */
  void committed();

  /** Catches up with what other replicas, and applications in SQL, have written. */
  void refresh();

  Parts parts();

  /** Continues after pg_upgrade or a failover once neither the relay nor a reader is ahead. */
  default void readersChanged() {
    if (isCompared()) {
      parts().detector.confirmBy(new ReaderCopyStore(parts().engine.database()));
    }
  }

  /** Whether no relay can still reveal a restore that has happened before the start. */
  boolean isCompared();

  SqlOutboxHolds.Relay retention();

  /** How one of the routes for relays is served. */
  Route serve(Route route);

  void show(ProducerGauges gauges, Dispatch dispatch);

  /** Fills the member {@code relay} of the overview. */
  void describe(ObjectNode relay, Dispatch dispatch);

  /** Starts the mode's background work, if it has any. */
  default Optional<Loop> start(InstantSource clock, ProducerTelemetry telemetry) {
    return Optional.empty();
  }

  record WithRelay(
      Parts parts, Backlog backlog, Flows flows, Overview overview, PairingStore pairings)
      implements DeliveryMode {
    static WithRelay of(Parts parts, ProducerSettings settings) {
      var engine = parts.engine;
      var database = engine.database();
      engine.prepareAppends((tx, now) -> {});
      return new WithRelay(
          parts,
          new Backlog(settings.backlogLimit(), new SqlOutbox(database).countToSend()),
          engine.flows(),
          new SqlOverview(database, /* countsUnsent= */ true),
          new PairingStore(database, engine.sharedClock()));
    }

    /** Such a producer may have no readers, so it does not pay for telling the other replicas. */
    @Override
    public void committed() {
      parts.head.committed();
    }

    @Override
    public void refresh() {
      backlog.recount(new SqlOutbox(parts.engine.database()).countToSend());
    }

    @Override
    public boolean isCompared() {
      return parts.detector.isCompared();
    }

    @Override
    public SqlOutboxHolds.Relay retention() {
      return pairings.awaitsDisplaced()
          ? SqlOutboxHolds.Relay.DISPLACED
          : SqlOutboxHolds.Relay.PAIRED;
    }

    @Override
    public Route serve(Route route) {
      return route;
    }

    @Override
    public void show(ProducerGauges gauges, Dispatch dispatch) {
      gauges.showRelay(backlog, dispatch, pairings);
    }

    @Override
    public void describe(ObjectNode relay, Dispatch dispatch) {
      dispatch.silentSince().ifPresent(since -> relay.put("silent_since", Timestamp.of(since)));
      dispatch.failure().ifPresent(why -> relay.put("failure", why));
    }

    @Override
    public Optional<Loop> start(InstantSource clock, ProducerTelemetry telemetry) {
      var progress = new ProgressStore(parts.engine.database());
      return Optional.of(
          Loop.start(
              "history comparison",
              () -> {
                // The relay and the last reader may have reached different replicas.
                readersChanged();
                return progress.compareReached(clock.instant(), telemetry::diverged);
              },
              telemetry::comparisonFailed));
    }
  }

  /** No reader holds the application back, so the backlog has no limit. */
  record WithoutRelay(Parts parts, Backlog backlog, Flows flows, Overview overview)
      implements DeliveryMode {
    static WithoutRelay of(Parts parts) {
      var engine = parts.engine;
      engine.prepareAppends(UnqueuedTable::open);
      var atReaders =
          new ReadersOnly(
              engine.flows(),
              new SqlOverview(engine.database(), /* countsUnsent= */ false),
              () -> parts.readers.list(Optional.empty(), 0));
      return new WithoutRelay(parts, new Backlog(Long.MAX_VALUE, 0), atReaders, atReaders);
    }

    @Override
    public void committed() {
      parts.head.announce();
    }

    @Override
    public void refresh() {
      readersChanged();
    }

    @Override
    public boolean isCompared() {
      return true;
    }

    @Override
    public SqlOutboxHolds.Relay retention() {
      return SqlOutboxHolds.Relay.OFF;
    }

    @Override
    public Route serve(Route route) {
      return RelayRoutes.switchedOff(route);
    }

    @Override
    public void show(ProducerGauges gauges, Dispatch dispatch) {
      gauges.showSlowestReader(overview);
    }

    @Override
    public void describe(ObjectNode relay, Dispatch dispatch) {
      relay.put("off", true);
    }
  }
}
