package dev.inorder.bench;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A row of the summary table. Its value is empty if the run did not measure it. */
record Summary(String name, Function<Map<String, Figures>, Optional<Double>> value) {
  private static final String SINGLES_64 = Workload.SINGLES.formatted(64);

  private static final List<Summary> BUILT_IN =
      List.of(
          shareOfCeiling("64 connections", SINGLES_64, "single_advances_per_s"),
          shareOfCeiling("batches", Workload.BATCHES, "batched_advances_per_s"),
          new Summary(
              "stored bytes/event, both databases", figure(SINGLES_64, "disk_bytes_per_event")),
          start("producer"),
          start("consumer"),
          start("relay"));

  static final List<Summary> ALL =
      Stream.concat(BUILT_IN.stream(), Stream.of("SQLite", "PostgreSQL").flatMap(Summary::longFlow))
          .toList();

  private static Summary shareOfCeiling(String name, String workload, String ceiling) {
    var throughput = figure(workload, "events_per_s");
    var limit = figure(Result.LIMITS, ceiling);
    return new Summary(
        "throughput/ceiling, " + name,
        run -> throughput.apply(run).flatMap(one -> limit.apply(run).map(other -> one / other)));
  }

  private static Summary start(String service) {
    return new Summary(service + " startup, s", figure(Result.STARTS, "ready_s_" + service));
  }

  private static Stream<Summary> longFlow(String engine) {
    var workload = TypedWorkloads.LONG_FLOW.formatted(engine);
    return LongFlow.STAGES.stream()
        .map(stage ->
            new Summary(
                "%s, relative %s cost per event at ten times the length".formatted(workload, stage),
                figure(workload, stage + "_ratio")));
  }

  private static Function<Map<String, Figures>, Optional<Double>> figure(
      String workload, String name) {
    return run -> Optional.ofNullable(run.get(workload)).map(figures -> figures.values().get(name));
  }
}
