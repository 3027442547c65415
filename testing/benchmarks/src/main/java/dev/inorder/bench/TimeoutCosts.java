package dev.inorder.bench;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.postgres.Cluster;
import dev.inorder.launcher.client.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** How fast a producer without a relay fires timeouts, and what that does to other appends. */
record TimeoutCosts(Path checkout, double scale, PrintStream out) {
  private static final int TIMEOUTS = 100_000;
  private static final int SINGLE_TIMEOUTS = 40;
  private static final int BATCH = 1_000;
  private static final int APPENDS_PER_SECOND = 200;
  private static final long POLL_NANOS = 100_000_000;
  private static final String TYPE =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { expired: cancelled }, after: { 1d: expired } }
        cancelled: { final: true }
      """;
  private static final String PLACE =
      """
      {"flow_id":"%s","event_id":"%<s","expected_seq":0,"kind":"order.placed","schema":1,"payload":{}}\
      """;
  private static final String DUE = "SELECT min(due_at) FROM flow WHERE due_at IS NOT NULL";
  private static final String FIRED = " FROM outbox WHERE seq = 2 AND flow_id LIKE 'mass%'";

  void run(Predicate<String> isSelected) {
    var engines = Stream.of("sqlite", "postgres").filter(isSelected).toList();
    if (engines.isEmpty()) {
      throw new IllegalStateException("--only matches none of: sqlite; postgres");
    }
    for (var engine : engines) {
      out.println(engine);
      if (engine.equals("sqlite")) {
        measure(Stand.prepare(checkout, List.of()), "jdbc:sqlite:");
      } else {
        try (var cluster = new Cluster()) {
          measure(
              Stand.prepare(
                  checkout, new Databases(cluster.create("producer"), cluster.create("consumer"))),
              "");
        }
      }
    }
  }

  private void measure(Stand stand, String urlPrefix) {
    try (stand) {
      stand.start(Service.PRODUCER);
      stand.send(Service.PRODUCER, "PUT", "/flow-types/order", TYPE).require(201);
      try (var database = new Session(urlPrefix + stand.database(Service.PRODUCER))) {
        atOnce(stand, database).print(out);
        singly(stand, database).print(out);
      }
    }
  }

  /** A refused append fails the run. */
  private Figures atOnce(Stand stand, Session database) {
    int count = (int) (TIMEOUTS * scale);
    place(stand, FlowIds.ordered("mass"), count);
    try (var load = new FixedRate(stand.url(Service.PRODUCER), FlowIds.ordered("p"))) {
      load.run(APPENDS_PER_SECOND, 12); // also outlasts the wait of timeouts after a start
      // Far enough ahead for the update to end, and for the appends before it to be measured.
      long leadMillis = (long) (3_000 + 15_000 * scale);
      long dueNanos = System.nanoTime() + leadMillis * 1_000_000;
      long due = System.currentTimeMillis() + leadMillis;
      setDue(database, due);
      List<FixedRate.Committed> calls = new ArrayList<>();
      long deadline = due + 60_000 + 5L * count;
      while (database.number(DUE) > 0 && System.currentTimeMillis() < deadline) {
        calls.addAll(load.run(APPENDS_PER_SECOND, Clients.STEPS_OF_A_FLOW));
      }
      long fired = database.number("SELECT count(*)" + FIRED);
      if (fired != count) {
        throw new IllegalStateException("%d of %d timeouts fired".formatted(fired, count));
      }
      long millis = database.number("SELECT max(committed_at)" + FIRED) - due;
      return new Figures()
          .put("timeouts", count)
          .put("seconds_to_fire_all", millis / 1e3)
          .put("append_p99_ms_before", p99(calls, at -> at < dueNanos))
          .put(
              "append_p99_ms_during",
              p99(calls, at -> at >= dueNanos && at <= dueNanos + millis * 1_000_000))
          .put("peak_resident_mb", stand.usage(Service.PRODUCER).peakMb());
    }
  }

  private Figures singly(Stand stand, Session database) {
    var delays = new double[Math.max(3, (int) (SINGLE_TIMEOUTS * scale))];
    for (int i = 0; i < delays.length; i++) {
      var flow = "single" + i;
      place(stand, () -> flow, 1);
      long due = System.currentTimeMillis() + ThreadLocalRandom.current().nextLong(500, 1_000);
      setDue(database, due);
      var firedAt =
          "SELECT committed_at FROM outbox WHERE seq = 2 AND flow_id = '%s'".formatted(flow);
      stand.await(() -> database.number(firedAt), 1, POLL_NANOS);
      delays[i] = (double) (database.number(firedAt) - due);
    }
    return new Figures()
        .put("idle_delay_ms_median", Rounds.median(delays))
        .put("idle_delay_ms_max", Arrays.stream(delays).max().orElseThrow());
  }

  private static void setDue(Session database, long millis) {
    database.execute("UPDATE flow SET due_at = %d WHERE due_at IS NOT NULL".formatted(millis));
  }

  private static void place(Stand stand, FlowIds ids, int count) {
    try (var producer = new Connection(stand.url(Service.PRODUCER))) {
      for (int left = count; left > 0; left -= BATCH) {
        var advances =
            Stream.generate(ids::next).limit(Math.min(left, BATCH)).map(PLACE::formatted).toList();
        Clients.commitBatch(
            producer, "{\"advances\":[" + String.join(",", advances) + "]}", advances.size());
      }
    }
  }

  private static double p99(List<FixedRate.Committed> calls, LongPredicate wasDue) {
    var nanos = new Histogram(3);
    calls.stream()
        .filter(call -> wasDue.test(call.due()))
        .forEach(call -> nanos.recordValue(call.done() - call.due()));
    return nanos.getValueAtPercentile(99) / 1e6;
  }
}
