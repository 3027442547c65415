package dev.inorder.bench.network;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Target;
import dev.inorder.bench.harness.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Three nodes that each read both others. An order is placed, charged, shipped and completed, and
 * each handler appends the next event in the transaction of its {@code take}.
 */
final class Saga {
  private static final int ORDERS = 30_000;
  private static final int CALLERS = 4;
  private static final int SETTLE_SECONDS = 30;
  private static final int IDLE_SECONDS = 30;

  private static final String CONNECTIONS =
      "SELECT count(*) FROM pg_stat_activity WHERE usename = '%s'".formatted(Network.ROLE);

  private static final String STATEMENTS =
      """
      SELECT CASE WHEN query ~ '^\\s*(BEGIN|COMMIT|ROLLBACK)' THEN 'begin_and_commit_per_s'
        WHEN query ~ 'set_config' THEN 'transaction_settings_per_s' ELSE 'queries_and_writes_per_s' END, sum(calls)
      FROM pg_stat_statements JOIN pg_database ON oid = dbid WHERE datname = 'orders' AND userid = '%s'::regrole
      GROUP BY 1 ORDER BY 1
      """
          .formatted(Network.ROLE);

  private final Network network;
  private final Member orders;
  private final List<Step> steps;
  private long peakConnections;
  private volatile boolean isDone;

  /** A node, the kind that it handles, and the one that it then appends. */
  private record Step(Member member, String handled, String appended) {}

  private Saga(Network network) {
    this.network = network;
    this.orders = network.add("orders");
    this.steps =
        List.of(
            new Step(network.add("payments"), "orders.placed", "payments.charged"),
            new Step(network.add("shipping"), "payments.charged", "shipping.sent"),
            new Step(orders, "shipping.sent", "orders.completed"));
    for (var step : steps) {
      step.member.start(
          members().filter(other -> !other.equals(step.member)).toList(),
          "subscriptions: { saga: { kinds: [%s], from: beginning } }".formatted(step.handled));
    }
    members().forEach(Member::ready);
  }

  static List<Target> footprint(Network network) {
    var saga = new Saga(network);
    saga.run(network.scaled(ORDERS, 100));
    var pids =
        saga.members()
            .map(member -> ProcessHandle.of(member.pid()).orElseThrow())
            .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
            .map(ProcessHandle::pid)
            .toList();
    double memory = pids.stream().mapToDouble(pid -> Usage.of(pid).peakMb()).sum();
    return List.of(
        Target.atMost("saga: processes", pids.size(), 3),
        Target.under("saga: resident MB, sum of the peaks", memory, 900),
        Target.atMost("saga: connections, peak", (double) saga.peakConnections, 24));
  }

  static List<Target> idle(Network network) {
    new Saga(network).run(100);
    FixedRate.sleep(network.scaled(SETTLE_SECONDS, 10));
    int seconds = network.scaled(IDLE_SECONDS, 10);
    network.statistics().execute("SELECT pg_stat_statements_reset()");
    FixedRate.sleep(seconds);
    var figures = new Figures();
    network
        .statistics()
        .numbers(STATEMENTS)
        .forEach((kind, calls) -> figures.put(kind, calls / (double) seconds));
    figures.print(network.out());
    double all = figures.values().values().stream().mapToDouble(rate -> rate).sum();
    return List.of(Target.atMost("idle: statements/s with two upstreams and two readers", all, 20));
  }

  private Stream<Member> members() {
    return steps.stream().map(Step::member);
  }

  /** Returns when every order is completed. */
  private void run(int count) {
    long begin = System.nanoTime();
    var left = new AtomicLong(count);
    try (var threads = Executors.newCachedThreadPool()) {
      List<Future<?>> parts = new ArrayList<>();
      steps.forEach(step -> parts.add(threads.submit(() -> handle(step))));
      IntStream.range(0, CALLERS).forEach(ignored -> parts.add(threads.submit(() -> place(left))));
      parts.add(threads.submit(this::sampleConnections));
      try {
        orders.await("SELECT count(*) FROM outbox.outbox", 2L * count);
      } finally {
        isDone = true;
        parts.forEach(Clients::result);
      }
    }
    long completed = orders.session().number("SELECT count(*) FROM outbox.flow WHERE seq = 2");
    if (completed != count) {
      throw new IllegalStateException(
          "%d of %d orders were completed once".formatted(completed, count));
    }
    network
        .out()
        .printf(
            Locale.ROOT,
            "  %,d orders completed in %.1f s%n",
            count,
            (System.nanoTime() - begin) / 1e9);
  }

  private void place(AtomicLong left) {
    try (var session = new Session(orders.databaseUrl())) {
      for (long order = left.getAndDecrement(); order > 0; order = left.getAndDecrement()) {
        session.numbers(
            "SELECT 'seq', outbox.append('order-' || ?, 'orders.placed', '{\"total\":12.5}')",
            order);
      }
    }
  }

  private void handle(Step step) {
    try (var session = new Session(step.member.databaseUrl())) {
      while (!isDone) {
        if (session.number(
                "SELECT inbox.done(count(outbox.append(flow_id, '%s', payload::text))) FROM inbox.take('saga', 100)"
                    .formatted(step.appended))
            == 0) {
          FixedRate.sleep(0.02);
        }
      }
    }
  }

  private void sampleConnections() {
    while (!isDone) {
      peakConnections = Math.max(peakConnections, network.statistics().number(CONNECTIONS));
      FixedRate.sleep(0.1);
    }
  }
}
