package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Rounds;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * Compares a business transaction that appends an event with one that only inserts a row into an
 * outbox table, and with another build's append. Nothing is delivered meanwhile.
 */
final class AppendCosts {
  private static final int WARM_UP_FLOWS = 25_000;
  private static final int TURN_FLOWS = 2_500;
  private static final int ROUNDS = 9;
  private static final List<String> WRITERS = List.of("library-append", "sql-append");

  private AppendCosts() {}

  private static double transactionsPerSecond(PeerContender writer, int callers, double flows) {
    long start = System.nanoTime();
    long count = Math.max(callers, (long) flows);
    writer.advance(callers, count);
    double rate = count * Clients.STEPS_OF_A_FLOW * 1e9 / (System.nanoTime() - start);
    // Otherwise autovacuum would run in another writer's turn.
    writer.databases().executeInAll("VACUUM ANALYZE");
    return rate;
  }

  static void run(List<PeerBuild> builds, double scale, Summary summary, PrintStream out) {
    List<PeerContender> all = new ArrayList<>();
    try (var cluster = new Cluster()) {
      try {
        all.add(new PeerContender(builds.getFirst(), "plain-insert", cluster.createDatabases(0)));
        for (var build : builds) {
          for (var writer : WRITERS) {
            all.add(new PeerContender(build, writer, cluster.createDatabases(0)));
          }
        }
        all.forEach(each -> transactionsPerSecond(each, 4, WARM_UP_FLOWS * scale));
        for (int callers : PeerComparison.CALLERS) {
          summary.begin("append, %d callers".formatted(callers));
          compare(
              all, each -> transactionsPerSecond(each, callers, TURN_FLOWS * scale), summary, out);
        }
        summary.begin("append, 4 callers" + PeerComparison.SLOW_FLUSH);
        cluster.delayFlushes(Duration.ofMillis(1));
        compare(all, each -> transactionsPerSecond(each, 4, TURN_FLOWS * scale / 6), summary, out);
      } finally {
        all.forEach(PeerContender::close);
      }
    }
  }

  private static void compare(
      List<PeerContender> all,
      ToDoubleFunction<PeerContender> turn,
      Summary summary,
      PrintStream out) {
    var rounds = new Rounds<>(all, ROUNDS, turn, out);
    for (var ours : all.subList(1, 1 + WRITERS.size())) {
      summary.ratio(rounds, ours, all.getFirst());
      all.stream()
          .filter(other -> other.toString().equals(PeerBuild.BASELINE + ours))
          .forEach(other -> summary.ratio(rounds, ours, other));
    }
  }
}
