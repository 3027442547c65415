package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Usage;
import dev.inorder.launcher.client.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the services of a checkout cost on PostgreSQL. */
public record PostgresCosts(Path checkout, double scale, PrintStream out) {
  private static final int CALLERS = 64;
  private static final String UNDER_LOAD = "wal, cpu and memory";
  private static final String REPLICAS = "replicas";

  /** Spans two checkpoints. Full-page writes after each would skew a shorter WAL measurement. */
  private static final int SUSTAINED_EVENTS = 402_000;

  /** Each measurement gets a new server. */
  public void run(Predicate<String> isSelected) {
    if (!isSelected.test(UNDER_LOAD) && !isSelected.test(REPLICAS)) {
      throw new IllegalStateException("--only matches none of: " + UNDER_LOAD + "; " + REPLICAS);
    }
    if (isSelected.test(UNDER_LOAD)) {
      out.println(UNDER_LOAD);
      underLoad();
    }
    if (isSelected.test(REPLICAS)) {
      out.println(REPLICAS);
      replicas();
    }
  }

  private void underLoad() {
    try (var cluster = new Cluster();
        var inorder = new InorderContender(checkout, cluster.createDatabases(), 1);
        var driver = new Driver(inorder)) {
      long end = System.nanoTime() + (long) (Turns.WARM_UP_SECONDS * scale * 1e9);
      while (System.nanoTime() < end) {
        driver.throughput(CALLERS, Clients.flows(9_000 * scale));
        driver.throughput(4, Clients.flows(1_500 * scale));
      }
      for (int callers : List.of(4, CALLERS)) {
        out.printf(" %d callers%n", callers);
        long flows = Clients.flows(scale * (callers == CALLERS ? SUSTAINED_EVENTS : 15_000));
        perEvent(cluster, inorder, driver, callers, flows).print(out);
      }
      double resident =
          Stream.of(Service.values()).mapToDouble(each -> inorder.usage(each).residentMb()).sum();
      new Figures().put("resident_mb_services_afterwards", resident).print(out);
      driver.verify();
    }
  }

  private static Figures perEvent(
      Cluster cluster, InorderContender inorder, Driver driver, int callers, long flows) {
    double events = (double) flows * Clients.STEPS_OF_A_FLOW;
    Map<Service, Usage> before = new EnumMap<>(Service.class);
    List.of(Service.values()).forEach(service -> before.put(service, inorder.usage(service)));
    double serverCpu = cluster.cpuSeconds();
    long wal = cluster.walBytes();
    var figures = new Figures().put("events_per_s", driver.throughput(callers, flows));
    FixedRate.sleep(1); // The last receipts and progress updates follow the last effect.
    figures.put("wal_bytes_per_event", (cluster.walBytes() - wal) / events);
    before.forEach((service, usage) ->
        figures.put(
            "cpu_ms_per_event_" + service.word(),
            (inorder.usage(service).cpuSeconds() - usage.cpuSeconds()) * 1e3 / events));
    return figures.put(
        "cpu_ms_per_event_postgres", (cluster.cpuSeconds() - serverCpu) * 1e3 / events);
  }

  private void replicas() {
    try (var cluster = new Cluster();
        var one =
            new Turns(
                "one of each",
                new InorderContender(checkout, cluster.createDatabases(), 1),
                scale);
        var two =
            new Turns(
                "two of each",
                new InorderContender(checkout, cluster.createDatabases(), 2),
                scale)) {
      one.warmUp(List.of(CALLERS), Turns.WARM_UP_SECONDS * scale);
      two.warmUp(List.of(CALLERS), 2 * Turns.WARM_UP_SECONDS * scale);
      var rounds =
          new Rounds<>(
              List.of(one, two), Turns.rounds(scale), each -> each.throughput(CALLERS), out);
      List.of(one, two).forEach(Turns::verify);
      out.println(rounds.ratio(two, one));
    }
  }
}
