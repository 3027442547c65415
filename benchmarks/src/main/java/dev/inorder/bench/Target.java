package dev.inorder.bench;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A figure that is to be reached on two cores, made of those of a run.
 *
 * @param least what it must reach; where that is more than the aim, less is better
 * @param aim what it should reach
 */
record Target(
    String name, Function<Map<String, Figures>, Optional<Double>> value, double least, double aim) {
  private static final String SINGLES_64 = Workload.SINGLES.formatted(64);
  private static final String DRAIN_MOST = Workload.DRAIN.formatted(1_000_000);

  private static final List<Target> BUILT_IN =
      List.of(
          ratio(
              "single advances at 64 connections, share of the limit",
              figure(SINGLES_64, "events_per_s"),
              figure(Result.LIMITS, "single_advances_per_s"),
              0.65,
              0.85),
          ratio(
              "single advances at 4 connections, against SQLite with one event a commit",
              figure(Workload.SINGLES.formatted(4), "events_per_s"),
              figure(Result.LIMITS, "sqlite_events_per_s_group_1"),
              1.3,
              2.0),
          ratio(
              "batches of advances, share of the limit",
              figure(Workload.BATCHES, "events_per_s"),
              figure(Result.LIMITS, "batched_advances_per_s"),
              0.65,
              0.85),
          ratio(
              "drain of 1,000,000, against SQLite with 100 events a commit",
              figure(DRAIN_MOST, "events_per_s"),
              figure(Result.LIMITS, "sqlite_events_per_s_group_100"),
              0.8,
              1.0),
          ratio(
              "drain of 1,000,000 against drain of 10,000",
              figure(DRAIN_MOST, "events_per_s"),
              figure(Workload.DRAIN.formatted(10_000), "events_per_s"),
              0.9,
              1.0),
          latency(200, "p50", 3, 1.5),
          latency(200, "p99", 12, 6),
          latency(1_000, "p50", 5, 2.5),
          latency(1_000, "p99", 25, 12),
          latency(3_000, "p50", 15, 6),
          latency(3_000, "p99", 60, 30),
          ratio(
              "p99 at 1,000 a second beside 10,000 flows at gaps, against without",
              figure(Workload.BESIDE_GAPS, "committed_to_applied_p99_ms"),
              figure(Workload.PACED.formatted(1_000), "committed_to_applied_p99_ms"),
              1.2,
              1.0),
          new Target(
              "CPU seconds of the programs for 100,000 events, 64 connections",
              figure(SINGLES_64, "cpu_s_per_100k_programs"),
              18,
              11),
          new Target(
              "CPU seconds of the programs for 100,000 events, 1,000 a second",
              figure(Workload.PACED.formatted(1_000), "cpu_s_per_100k_programs"),
              60,
              35),
          new Target(
              "memory of the programs together under load, MB",
              figure(SINGLES_64, "peak_mb_programs"),
              650,
              400),
          new Target(
              "bytes on disk for an event of 137 bytes, both databases",
              figure(SINGLES_64, "disk_bytes_per_event"),
              800,
              600),
          start("producer"),
          start("consumer"),
          start("relay"));

  static final List<Target> ALL =
      Stream.concat(BUILT_IN.stream(), Stream.of("SQLite", "PostgreSQL").flatMap(Target::longFlow))
          .toList();

  /** Whether a value is as good as a bound. */
  boolean reaches(double value, double bound) {
    return least > aim ? value <= bound : value >= bound;
  }

  private static Target latency(int perSecond, String percentile, double least, double aim) {
    return new Target(
        "from committed to applied at %d a second, %s, ms".formatted(perSecond, percentile),
        figure(Workload.PACED.formatted(perSecond), "committed_to_applied_" + percentile + "_ms"),
        least,
        aim);
  }

  private static Stream<Target> longFlow(String engine) {
    var workload = TypedWorkloads.LONG_FLOW.formatted(engine);
    return LongFlow.STAGES.stream()
        .map(stage ->
            new Target(
                "%s, cost per event of %s at ten times the length".formatted(workload, stage),
                figure(workload, stage + "_ratio"),
                1.5,
                1.0));
  }

  private static Target start(String program) {
    return new Target(
        "seconds until the " + program + " is ready",
        figure(Result.STARTS, "ready_s_" + program),
        1,
        0.5);
  }

  private static Target ratio(
      String name,
      Function<Map<String, Figures>, Optional<Double>> value,
      Function<Map<String, Figures>, Optional<Double>> of,
      double least,
      double aim) {
    return new Target(
        name,
        run -> value.apply(run).flatMap(one -> of.apply(run).map(other -> one / other)),
        least,
        aim);
  }

  private static Function<Map<String, Figures>, Optional<Double>> figure(
      String workload, String name) {
    return run -> Optional.ofNullable(run.get(workload)).map(figures -> figures.get(name));
  }
}
