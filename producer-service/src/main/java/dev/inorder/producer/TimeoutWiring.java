package dev.inorder.producer;

import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Loop;
import dev.inorder.producer.feed.ReaderStore;
import dev.inorder.producer.store.SqlClock;
import dev.inorder.producer.timeout.SqlTimeouts;
import dev.inorder.producer.timeout.TimeoutScheduler;
import dev.inorder.storage.Database;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The wiring of timeouts. */
final class TimeoutWiring implements AutoCloseable {
  private final SqlTimeouts timeouts;
  private final InstantSource sharedClock;
  private final KitTelemetry kit;
  private final Database database;
  private volatile Optional<Loop> loop = Optional.empty();

  TimeoutWiring(ProducerEngine engine, InstantSource clock, KitTelemetry kit) {
    this.timeouts = new SqlTimeouts(engine.database(), clock);
    this.sharedClock = engine.sharedClock();
    this.kit = kit;
    this.database = engine.database();
  }

  void start(CommitNotifier notifier, BooleanSupplier isRelayCompared, ReaderStore readers) {
    new Gauges<>(kit.registry(), timeouts::earliest)
        .show(
            "inorder.timeouts.overdue.seconds",
            "Seconds since the oldest timeout that has not fired was due",
            earliest -> Gauges.secondsSince(sharedClock, earliest));
    var count = kit.registry().counter("inorder.timeouts.fired");
    var firing =
        new TimeoutScheduler(
            timeouts,
            sharedClock,
            notifier.backlog(),
            since -> isRelayCompared.getAsBoolean() && haveFetched(readers, since),
            fired -> {
              count.increment(fired.size());
              notifier.advanced(fired);
            });
    // This hook follows that of RestoreDetector, which forgets the relay's comparison.
    database.onReconnect(tx -> firing.hold(SqlClock.now(tx, sharedClock)));
    firing.hold(sharedClock.instant());
    loop =
        Optional.of(
            Loop.start(
                "timeouts",
                firing::step,
                cause -> kit.log().error("failed to fire timeouts; will retry", cause)));
  }

  /** A fetch in the future is from before a backward step of the clock, and proves nothing. */
  private boolean haveFetched(ReaderStore readers, Instant since) {
    var all = readers.all();
    var latest = sharedClock.instant().plusSeconds(1);
    return all.stream()
        .map(reader -> reader.progress().seenAt())
        .allMatch(at -> at.isAfter(since) && at.isBefore(latest));
  }

  /** A flow type has changed. */
  void wake() {
    loop.ifPresent(Loop::wake);
  }

  @Override
  public void close() {
    loop.ifPresent(Loop::close);
  }
}
