package dev.inorder.producer;

import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Loop;
import dev.inorder.producer.reader.Readers;
import dev.inorder.producer.timeout.Firing;
import dev.inorder.producer.timeout.SqlTimeouts;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The wiring of timeouts. */
final class ProducerTimeouts implements AutoCloseable {
  private final SqlTimeouts timeouts;
  private final InstantSource sharedClock;
  private final KitTelemetry kit;
  private final Instant startedAt;
  private volatile @Nullable Loop loop;

  ProducerTimeouts(ProducerEngine engine, InstantSource clock, KitTelemetry kit) {
    this.timeouts = new SqlTimeouts(engine.database(), clock);
    this.sharedClock = engine.sharedClock();
    this.kit = kit;
    this.startedAt = sharedClock.instant();
  }

  void start(AfterCommit afterCommit, BooleanSupplier isRelayCompared, Readers readers) {
    new Gauges<>(kit.registry(), timeouts::earliest)
        .show(
            "inorder.timeouts.overdue.seconds",
            "Seconds since the oldest timeout that has not fired was due",
            earliest -> Math.max(0, Gauges.secondsSince(sharedClock, earliest)));
    var count = kit.registry().counter("inorder.timeouts.fired");
    var firing =
        new Firing(
            timeouts,
            sharedClock,
            afterCommit.backlog(),
            new Firing.Start(
                startedAt, () -> isRelayCompared.getAsBoolean() && haveFetched(readers)),
            fired -> {
              count.increment(fired.size());
              afterCommit.advanced(fired);
            });
    loop =
        Loop.start(
            "timeouts",
            firing::step,
            cause -> kit.log().error("failed to fire timeouts; will retry", cause));
  }

  private boolean haveFetched(Readers readers) {
    return readers.all().stream().allMatch(reader -> reader.progress().seenAt().isAfter(startedAt));
  }

  /** A flow type has changed. */
  void wake() {
    var running = loop;
    if (running != null) {
      running.wake();
    }
  }

  @Override
  public void close() {
    var running = loop;
    if (running != null) {
      running.close();
    }
  }
}
