package dev.inorder.bench;

import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.harness.Usage;
import dev.inorder.launcher.client.Service;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** What the three services use from the start of some work until its last event is applied. */
final class Observation {
  private Observation() {}

  /** Does the work, and waits until so many more events are applied. */
  static Figures of(Stand stand, long events, Runnable work) {
    return until(stand, stand.applied() + events, events, work);
  }

  /** The same for a consumer that is already applying; {@code total} counts from its start. */
  static Figures until(Stand stand, long total, long events, Runnable work) {
    var before = usage(stand);
    long begin = System.nanoTime();
    work.run();
    stand.awaitApplied(total);
    double seconds = (System.nanoTime() - begin) / 1e9;
    var after = usage(stand);
    double cpu = sum(after, Usage::cpuSeconds) - sum(before, Usage::cpuSeconds);
    double written = sum(after, Usage::writtenBytes) - sum(before, Usage::writtenBytes);
    return new Figures()
        .put("events", (double) events)
        .put("events_per_s", events / seconds)
        .put("cpu_s_per_100k_programs", cpu * 100_000 / events)
        .put("peak_mb_programs", sum(after, Usage::peakMb))
        .put("written_bytes_per_event", written / events);
  }

  private static List<Usage> usage(Stand stand) {
    return Stream.of(Service.values()).map(stand::usage).toList();
  }

  private static double sum(List<Usage> services, ToDoubleFunction<Usage> part) {
    return services.stream().mapToDouble(part).sum();
  }
}
