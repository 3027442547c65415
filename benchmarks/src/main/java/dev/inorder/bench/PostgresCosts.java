package dev.inorder.bench;

import dev.inorder.launcher.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the services of a checkout cost on PostgreSQL. It relies only on the HTTP API, the server's
 * statistics and the {@code effect} table, so checkouts with different tables can be compared.
 */
final class PostgresCosts {
  private static final int CALLERS = 64;
  private static final double MEGABYTE = 1 << 20;

  /** Spans two checkpoints. Full-page writes after each would skew a shorter WAL measurement. */
  private static final int SUSTAINED_EVENTS = 402_000;

  private final Path checkout;
  private final double scale;
  private final PrintStream out;

  PostgresCosts(Path checkout, double scale, PrintStream out) {
    this.checkout = checkout;
    this.scale = scale;
    this.out = out;
  }

  private record Measurement(String name, Runnable work) {}

  /** Each measurement gets a new server. */
  void run(Predicate<String> isSelected) {
    var all =
        List.of(
            new Measurement("wal, cpu and memory", this::underLoad),
            new Measurement("idle statements", this::idle),
            new Measurement("claim pages", () -> ClaimPages.measure(checkout, scale, out)),
            new Measurement("old snapshot", this::oldSnapshot),
            new Measurement("replicas", this::replicas));
    var selected = all.stream().filter(each -> isSelected.test(each.name())).toList();
    if (selected.isEmpty()) {
      throw new IllegalStateException(
          "--only matches none of: "
              + String.join("; ", all.stream().map(Measurement::name).toList()));
    }
    for (var measurement : selected) {
      out.println(measurement.name());
      measurement.work().run();
    }
  }

  private void underLoad() {
    try (var cluster = new Cluster(List.of());
        var inorder = new InorderContender(checkout, cluster.createDatabases(), 1);
        var driver = new Driver(inorder)) {
      long end = System.nanoTime() + (long) (Turns.WARM_UP_SECONDS * scale * 1e9);
      while (System.nanoTime() < end) {
        var _ = driver.throughput(CALLERS, flows(9_000));
        var _ = driver.throughput(4, flows(1_500));
      }
      for (int callers : List.of(4, CALLERS)) {
        out.printf(" %d callers%n", callers);
        long flows = flows(callers == CALLERS ? SUSTAINED_EVENTS : 15_000);
        perEvent(cluster, inorder, driver, callers, flows).print(out);
      }
      out.println(" memory afterwards");
      var memory = new Figures();
      for (var service : Service.values()) {
        memory.put(
            "resident_mb_" + service.word(), inorder.usage(service).residentBytes() / MEGABYTE);
      }
      double total = memory.values().values().stream().mapToDouble(Double::doubleValue).sum();
      memory.put("resident_mb_services", total).print(out);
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

  private void idle() {
    try (var cluster = new Cluster(Cluster.STATISTICS);
        var inorder = new InorderContender(checkout, cluster.createDatabases(), 1);
        var driver = new Driver(inorder)) {
      var _ = driver.throughput(4, 100);
      whenIdle(cluster).print(out);
    }
  }

  private void oldSnapshot() {
    try (var cluster = new Cluster(Cluster.STATISTICS);
        var inorder = new InorderContender(checkout, cluster.createDatabases(), 1);
        var driver = new Driver(inorder)) {
      double held;
      try (var producer = new Session(inorder.databases().producer());
          var consumer = new Session(inorder.databases().consumer())) {
        List.of(producer, consumer)
            .forEach(each -> each.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1"));
        var _ = driver.throughput(CALLERS, flows(21_000));
        held = whenIdle(cluster).get("pages_per_s");
        List.of(producer, consumer).forEach(each -> each.execute("ROLLBACK"));
      }
      inorder.databases().executeInBoth("VACUUM");
      double vacuumed = whenIdle(cluster).get("pages_per_s");
      new Figures()
          .put("idle_pages_per_s_old_snapshot", held)
          .put("idle_pages_per_s_after_vacuum", vacuumed)
          .put("ratio", held / vacuumed)
          .print(out);
      driver.verify();
    }
  }

  private Figures whenIdle(Cluster cluster) {
    double seconds = 40 * scale;
    FixedRate.sleep(10 * scale);
    var totals = cluster.statistics(() -> FixedRate.sleep(seconds));
    return new Figures()
        .put("statements_per_s", totals.statements() / seconds)
        .put("pages_per_s", totals.pages() / seconds);
  }

  private void replicas() {
    try (var cluster = new Cluster(List.of());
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

  private long flows(int events) {
    return (long) Math.ceil(events * scale / Clients.STEPS_OF_A_FLOW);
  }
}
