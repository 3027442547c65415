package dev.inorder.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.bench.harness.Figures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TablesTest {
  private final Result result = new Result(List.of("a machine"), new LinkedHashMap<>());

  @TempDir private Path folder;

  @Test
  void throughputIsShownWithItsShareOfTheCeiling() {
    result.workloads().put(Result.LIMITS, limits(1_000));
    result.workloads().put("single advances, 64 connections", singles(700, 10));

    assertThat(Tables.of(result))
        .contains("| single advances, 64 connections | 700 | 10.0 | 500 |  |")
        .contains("| ceiling, single advances | 1,000 |")
        .contains("| throughput/ceiling, 64 connections | 0.70 |");
  }

  @Test
  void longFlowRunShowsOnlyItsCostRatios() {
    result.workloads().put("long flow on SQLite", new Figures().put("claim_ratio", 0.5));

    assertThat(Tables.of(result))
        .isEqualTo(
            """
            a machine.

            | Summary | Value |
            | --- | ---: |
            | long flow on SQLite, relative claim cost per event at ten times the length | 0.50 |
            """);
  }

  @Test
  void whatWasNotMeasuredIsLeftOut() {
    result.workloads().put("single advances, 64 connections", singles(500, 20));

    assertThat(Tables.of(result)).doesNotContain("ceiling").contains("| 500 |");
  }

  @Test
  void aRunThatWasKeptShowsTheSameTables() throws IOException {
    result.workloads().put("single advances, 64 connections", singles(500, 20));
    var file = folder.resolve("run.json");
    result.write(file);

    assertThat(Tables.of(Result.read(file))).isEqualTo(Tables.of(result));
  }

  /** {@code make bench} writes the JSON file, and {@code bench --show} prints the tables. */
  @Test
  void thePageShowsTheRunThatIsKeptBesideIt() throws IOException {
    var docs = Path.of("../..", "docs");
    var kept = Result.read(docs.resolve("performance.json"));

    assertThat(docs.resolve("reference/performance-run.md"))
        .content()
        .endsWith("\n\n" + Tables.of(kept));
  }

  private static Figures limits(double advances) {
    return new Figures().put("single_advances_per_s", advances);
  }

  private static Figures singles(double events, double cpuSeconds) {
    return new Figures()
        .put("events_per_s", events)
        .put("cpu_s_per_100k_programs", cpuSeconds)
        .put("peak_mb_programs", 500)
        .put("disk_bytes_per_event", 700);
  }
}
