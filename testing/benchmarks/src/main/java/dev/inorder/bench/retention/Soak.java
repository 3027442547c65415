package dev.inorder.bench.retention;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Target;
import dev.inorder.launcher.client.Service;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Appends to a fixed set of flows at a steady rate for ten retention periods. A period is two of
 * autovacuum's default naps. A database's size in a period is the largest of one sample a second.
 */
final class Soak {
  private static final int PERIODS = 10;
  private static final int REFERENCE_PERIOD = 3;
  private static final int PERIOD_SECONDS = 120;
  private static final int RATE = 100;

  /** Callers that fall behind catch up, because their events share commits. */
  private static final int CALLERS = 20;

  private static final int FLOWS = 1_000;
  private static final int PAYLOAD_BYTES = 900;
  private static final double LIMIT = 1.2;

  private final Setup setup;
  private final Pipe pipe;
  private final int periodSeconds;
  private final Random random = new Random(1);
  private final AtomicLong events = new AtomicLong();

  private Soak(Setup setup, Pipe pipe) {
    this.setup = setup;
    this.pipe = pipe;
    this.periodSeconds = setup.scaled(PERIOD_SECONDS, 2);
  }

  static List<Target> measure(Setup setup) {
    try (var pipe = new Pipe(setup, Pipe.Transport.RELAY)) {
      return new Soak(setup, pipe).run();
    }
  }

  private List<Target> run() {
    pipe.start(periodSeconds + "s");
    pipe.define("stream", "{\"type\":\"stream\"}");
    setup.print("%d events/s of 1 kB over %,d flows, retention %d s", RATE, FLOWS, periodSeconds);
    List<Map<Service, Long>> peaks = new ArrayList<>();
    long onTime = 0;
    try (var sink = new Sink(pipe.stand);
        var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      long begin = System.nanoTime();
      var callers =
          IntStream.range(0, CALLERS)
              .mapToObj(caller -> executor.submit(() -> append(caller, begin)))
              .toList();
      for (int period = 1; period <= PERIODS; period++) {
        peaks.add(watch(period, begin));
        if (events.get() >= 0.99 * RATE * period * periodSeconds) {
          onTime++;
        }
      }
      for (var caller : callers) {
        Clients.result(caller);
      }
      sink.await(events.get());
    }
    pipe.stand.finish();
    var name = "soak on %s: ".formatted(setup.engineName());
    var steady =
        Target.atLeast(name + "periods that ended on schedule", (double) onTime, PERIODS - 1);
    var sizes =
        Pipe.SIDES.stream()
            .map(side ->
                Target.atMost(
                    name
                        + "%s's size, period %d over %d"
                            .formatted(side.word(), PERIODS, REFERENCE_PERIOD),
                    peak(peaks.getLast(), side) / peak(peaks.get(REFERENCE_PERIOD - 1), side),
                    LIMIT));
    return Stream.concat(Stream.of(steady), sizes).toList();
  }

  private static double peak(Map<Service, Long> peaks, Service side) {
    return (double) peaks.getOrDefault(side, 0L);
  }

  private Map<Service, Long> watch(int period, long begin) {
    Map<Service, Long> peaks = new EnumMap<>(Service.class);
    for (long second = 1; second <= periodSeconds; second++) {
      FixedRate.sleepUntil(begin + ((period - 1L) * periodSeconds + second) * 1_000_000_000L);
      Pipe.SIDES.forEach(side -> peaks.merge(side, pipe.bytes(side), Math::max));
    }
    for (var side : Pipe.SIDES) {
      setup.print(
          "period %2d, %s: %,7.1f MB, %,d of %,d events deleted",
          period, side.word(), peak(peaks, side) / 1e6, pipe.deleted(side), events.get());
      if (setup.isPostgres() && (period == REFERENCE_PERIOD || period == PERIODS)) {
        setup.print("  largest: %s", pipe.sizes(side).entrySet().stream().limit(6).toList());
      }
    }
    return peaks;
  }

  private void append(int caller, long begin) {
    try (var producer = new Connection(pipe.stand.url(Service.PRODUCER))) {
      for (long i = caller; i < (long) RATE * PERIODS * periodSeconds; i += CALLERS) {
        FixedRate.sleepUntil(begin + i * 1_000_000_000L / RATE);
        var advance =
            "{\"event_id\":\"%s\",\"kind\":\"stream.changed\",\"payload\":{\"text\":\"%s\"}}"
                .formatted(UUID.randomUUID(), text());
        producer.post("/flows/stream:%d/advance".formatted(i % FLOWS), advance).require(201);
        events.incrementAndGet();
      }
    }
  }

  private String text() {
    var bytes = new byte[PAYLOAD_BYTES / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
