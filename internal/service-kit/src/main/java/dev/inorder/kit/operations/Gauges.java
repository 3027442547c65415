package dev.inorder.kit.operations;

import dev.inorder.kit.service.Elapsed;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Gauges that show parts of one reading, which is taken when somebody asks and at most once a
 * second. Where it takes more than two seconds the last one is shown, unless that is minutes old.
 * Where there is none they are not a number, and all other metrics are told the same.
 */
public final class Gauges<T> {
  private static final long FRESH_NANOS = 1_000_000_000;

  /** Less than those wait who ask for metrics. */
  private static final long LONGEST_SECONDS = 2;

  private static final long OLD_NANOS = 60_000_000_000L;

  private final Object lock = new Object();
  private final MeterRegistry registry;
  private final Supplier<T> source;
  private final CompletableFuture<T> nothing =
      CompletableFuture.failedFuture(new IllegalStateException("no recent reading is available"));
  private CompletableFuture<T> running = nothing;
  private CompletableFuture<T> reading = nothing;
  private long readAt = System.nanoTime() - FRESH_NANOS;

  public Gauges(MeterRegistry registry, Supplier<T> source) {
    this.registry = registry;
    this.source = source;
  }

  public Gauges<T> show(String name, String help, ToDoubleFunction<T> part) {
    return show(name, help, Tags.empty(), part);
  }

  /** Shows one of several parts that have a name in common, and are told apart by their labels. */
  public Gauges<T> show(String name, String help, Tags labels, ToDoubleFunction<T> part) {
    // The registry has "not a number" for a gauge that throws.
    Gauge.builder(name, () -> part.applyAsDouble(read().join()))
        .description(help)
        .tags(labels)
        .register(registry);
    return this;
  }

  /** Seconds since an instant; 0 if there is none, or if it is in the future. */
  public static double secondsSince(InstantSource clock, Optional<Instant> at) {
    return at.map(since -> Math.max(0, Duration.between(since, clock.instant()).toMillis()) / 1e3)
        .orElse(0.0);
  }

  /**
   * How long something has waited. A time in the future counts too, or no alert would fire until
   * then.
   */
  public static double secondsWaiting(InstantSource clock, Optional<Instant> since) {
    var now = clock.instant();
    return since
        .filter(time -> Elapsed.isInFuture(time, now))
        .map(time -> Duration.between(now, time).toMillis() / 1e3)
        .orElseGet(() -> secondsSince(clock, since));
  }

  /** A failure is kept as long as a success is, and a reading that hangs has no second one. */
  private CompletableFuture<T> read() {
    synchronized (lock) {
      long age = System.nanoTime() - readAt;
      if (!running.isDone()) {
        return age < OLD_NANOS ? reading : nothing;
      }
      if (age < FRESH_NANOS) {
        return running;
      }
      var last = age < OLD_NANOS ? running : nothing;
      readAt = System.nanoTime();
      running =
          CompletableFuture.supplyAsync(
              source, task -> Thread.ofPlatform().daemon().name("gauges").start(task));
      reading =
          running
              .copy()
              .orTimeout(LONGEST_SECONDS, TimeUnit.SECONDS)
              .exceptionallyCompose(failure ->
                  failure instanceof TimeoutException
                      ? last
                      : CompletableFuture.failedFuture(failure));
      return reading;
    }
  }

  /** Removes the meters that have a label with any other value than these. */
  public static void retain(MeterRegistry registry, String label, Set<String> values) {
    registry.getMeters().stream()
        .map(Meter::getId)
        .filter(id -> id.getTag(label) != null && !values.contains(id.getTag(label)))
        .forEach(registry::remove);
  }
}
