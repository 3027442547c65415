package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Session;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import org.HdrHistogram.Histogram;

/**
 * Runs each contender alone for 30 minutes at half its throughput, with default autovacuum. For the
 * middle ten minutes both databases have an open snapshot, as during a dump, so no dead row can be
 * removed.
 */
public record SnapshotSoak(PeerBuild build, double scale, PrintStream out) {
  private static final List<String> PEERS = List.of("embedded", "namastack-recommended");
  private static final int MINUTES = 30;
  private static final int HELD_FROM = 10;
  private static final int HELD_UNTIL = 20;
  private static final int CALLERS = 64;

  /** The tables and indexes of the outbox and the inbox, without the application's. */
  private static final String BYTES =
      "SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables WHERE schemaname <> 'public' OR relname NOT IN ('flow', 'projection', 'effect')";

  /** Prints the results as Mermaid charts, which the manual shows. */
  public void run(Predicate<String> isContender) {
    if (PEERS.stream().noneMatch(isContender)) {
      throw new IllegalStateException("nothing to measure; --contenders selects among " + PEERS);
    }
    var summary = new Summary(out);
    for (var peer : PEERS.stream().filter(isContender).toList()) {
      try (var entrant = Entrant.start(build, peer, 1, scale)) {
        summary.begin("soak");
        measure(entrant, summary);
      }
    }
  }

  private void measure(Entrant entrant, Summary summary) {
    var turns = entrant.turns();
    turns.warmUp(List.of(CALLERS), Turns.WARM_UP_SECONDS * scale);
    int perSecond =
        (int)
            (Rounds.median(
                    DoubleStream.generate(() -> turns.throughput(CALLERS)).limit(3).toArray())
                / 2);
    int secondsEach = (int) Math.ceil(60 * scale);
    out.printf(
        "%s at %d events/s, for %d intervals of %d s%n", entrant, perSecond, MINUTES, secondsEach);
    turns.begin();
    var sizes =
        CompletableFuture.supplyAsync(
            () -> watch(entrant, secondsEach), Thread::startVirtualThread);
    var minutes = turns.driver().latencies(perSecond, MINUTES * secondsEach, MINUTES);
    turns.verify();
    var p99 = millis(minutes, 99);
    chart(entrant + ": p99 and p50", "ms", List.of(p99, millis(minutes, 50)));
    chart(entrant + ": tables and indexes", "MB", List.of(sizes.join()));
    summary.figure(
        entrant + " p99 at the end of the snapshot / before it",
        p99.get(HELD_UNTIL - 1) / p99.get(HELD_FROM - 1));
  }

  /** Holds the snapshots, and returns the size in megabytes at the end of each minute. */
  private static List<Double> watch(Entrant entrant, int secondsEach) {
    var sessions = entrant.databases().all().stream().map(Session::new).toList();
    List<Double> sizes = new ArrayList<>();
    long start = System.nanoTime();
    for (int minute = 1; minute <= MINUTES; minute++) {
      FixedRate.sleepUntil(start + 1_000_000_000L * minute * secondsEach);
      if (minute == HELD_FROM) {
        // The query for the size takes the snapshot.
        sessions.forEach(each -> each.execute("BEGIN ISOLATION LEVEL REPEATABLE READ"));
      } else if (minute == HELD_UNTIL) {
        sessions.forEach(each -> each.execute("COMMIT"));
      }
      sizes.add(sessions.stream().mapToLong(each -> each.number(BYTES)).sum() / 1e6);
    }
    sessions.forEach(Session::close);
    return sizes;
  }

  private static List<Double> millis(List<Histogram> nanos, double percentile) {
    return nanos.stream().map(each -> each.getValueAtPercentile(percentile) / 1e6).toList();
  }

  private void chart(String title, String unit, List<List<Double>> lines) {
    out.printf(
        Locale.ROOT,
        "```mermaid%nxychart-beta%n  title \"%s\"%n  x-axis \"minute\" 1 --> %d%n  y-axis \"%s\" 0 --> %.0f%n",
        title,
        MINUTES,
        unit,
        1.1 * Collections.max(lines.getFirst()));
    lines.forEach(line -> out.println("  line " + line.stream().map(Math::round).toList()));
    out.println("```");
  }
}
