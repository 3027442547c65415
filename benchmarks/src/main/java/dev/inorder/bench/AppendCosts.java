package dev.inorder.bench;

import dev.inorder.launcher.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares a business transaction that appends an event with one that only inserts a row into an
 * outbox table. Nothing is delivered meanwhile.
 */
final class AppendCosts {
  private static final int WARM_UP_FLOWS = 40_000;
  private static final int TURN_FLOWS = 4_000;
  private static final int ROUNDS = 9;

  private AppendCosts() {}

  private record Writer(String name, PeerContender application) implements AutoCloseable {
    static Writer start(String name, String classPath, Databases databases) {
      return new Writer(name, new PeerContender(classPath, name, databases));
    }

    double transactionsPerSecond(int callers, double flows) {
      long start = System.nanoTime();
      long count = Math.max(callers, (long) flows);
      application.advance(callers, count);
      double rate = count * Clients.STEPS_OF_A_FLOW * 1e9 / (System.nanoTime() - start);
      // Otherwise autovacuum would run in another writer's turn.
      application.databases().executeInBoth("VACUUM ANALYZE");
      return rate;
    }

    @Override
    public void close() {
      application.close();
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static void run(Path checkout, String classPath, double scale, PrintStream out) {
    try (var cluster = new Cluster(List.of());
        var plain = Writer.start("plain-insert", classPath, cluster.createDatabases());
        var library = Writer.start("library-append", classPath, withOutbox(checkout, cluster));
        var sql = Writer.start("sql-append", classPath, withOutbox(checkout, cluster))) {
      out.println(cluster.describe());
      var all = List.of(plain, library, sql);
      all.forEach(each -> each.transactionsPerSecond(4, WARM_UP_FLOWS * scale));
      for (int callers : PeerComparison.CALLERS) {
        out.printf("%n%d callers, committing only%n", callers);
        var rounds =
            new Rounds<>(
                all, ROUNDS, each -> each.transactionsPerSecond(callers, TURN_FLOWS * scale), out);
        out.println(rounds.ratio(library, plain));
        out.println(rounds.ratio(sql, plain));
      }
    }
  }

  private static Databases withOutbox(Path checkout, Cluster cluster) {
    var databases = cluster.createDatabases();
    LibraryContender.start(checkout, databases, Service.PRODUCER).close();
    return databases;
  }
}
