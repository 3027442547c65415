package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.harness.Usage;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Measures the CPU time that PostgreSQL's backend spends on one prepared call of {@code take} or
 * {@code append} and its commit. Nodes fill the databases and are then stopped, so nothing else
 * runs.
 */
final class CallCosts implements AutoCloseable {
  private static final int ROUNDS = 101;
  private static final int CALLS = 60;
  private static final int BATCHES = 3;
  private static final int BATCH = 100;
  private static final List<String> KINDS =
      List.of("step.reserved", "step.confirmed", "step.released");
  private static final String TAKE =
      """
      WITH taken AS (SELECT * FROM inbox.take_with_context('peers', ?))
      SELECT flow_id, seq, * FROM taken WHERE (SELECT inbox.done(count(*)) FROM taken) > 0\
      """;

  /** For a baseline from before 0.6. */
  private static final String ADOPT_DONE =
      """
      DO $$ BEGIN IF to_regproc('inbox.done') IS NULL THEN
      CREATE FUNCTION inbox.done(events double precision) RETURNS bigint LANGUAGE sql AS 'SELECT $1::bigint';
      END IF; END $$\
      """;

  private static final String LIBRARY_APPEND =
      "SELECT 'seq', outbox.append_validated(?, ?, ?, NULL, NULL, 1, NULL, ?)";
  private static final String SQL_APPEND = "SELECT 'seq', outbox.append(?, ?, ?)";

  /** A running node does this every second. */
  private static final String MOVE_BOUND =
      "SET LOCAL search_path = inbox_orders; SELECT subscription_count_rollbacks(id) FROM inbox.subscription";

  private final String name;
  private final Session producer;
  private final Session consumer;
  private final String payload;
  private final String digest;
  private long appended;

  /** Queues one event in each of as many flows as the rounds and their warm-up take. */
  private CallCosts(PeerBuild build, Databases databases) {
    name = build.prefix() + "functions";
    producer = new Session(databases.producer());
    consumer = new Session(databases.consumer());
    long events = (ROUNDS + 1) * (BATCHES * BATCH + CALLS);
    var nodes = new PeerServices(build, "node", databases);
    try (nodes;
        var writer =
            new PeerContender(build, "node", new Databases(databases.producer(), List.of()))) {
      writer.advance(1, 1);
      awaitQueued(KINDS.size());
      consumer.execute(ADOPT_DONE);
      consumer.numbers(TAKE, BATCH);
      payload = text("SELECT body::json ->> 'payload', 0 FROM outbox.outbox LIMIT 1");
      digest = text("SELECT digest, 0 FROM outbox.flow_type");
      producer.numbers(
          "SELECT 'events', count(outbox.append_validated('queued-' || n, ?, ?, NULL, NULL, 1, NULL, ?)) FROM generate_series(1, ?) AS n",
          KINDS.getFirst(),
          payload,
          digest,
          events);
      awaitQueued(events);
    }
    databases.executeInAll("VACUUM ANALYZE");
  }

  static void run(List<PeerBuild> builds, Summary summary, PrintStream out) {
    try (var cluster = new Cluster("autovacuum=off")) {
      var all =
          builds.stream().map(build -> new CallCosts(build, cluster.createDatabases())).toList();
      Map<String, ToDoubleFunction<CallCosts>> calls = new LinkedHashMap<>();
      calls.put("take of 100", each -> each.take(BATCHES, BATCH));
      calls.put("take of 1", each -> each.take(CALLS, 1));
      calls.put("empty take", each -> each.take(CALLS, 0));
      calls.put("library append", each -> each.append(LIBRARY_APPEND, each.payload, each.digest));
      calls.put("SQL append", each -> each.append(SQL_APPEND, each.payload));
      calls.forEach((title, call) -> {
        summary.begin("calls, " + title);
        out.println(
            "Warm-up: " + all.stream().map(each -> Math.round(call.applyAsDouble(each))).toList());
        var rounds =
            new Rounds<>(all, ROUNDS, "microseconds of CPU per event or empty call", call, out);
        all.stream().skip(1).forEach(baseline -> summary.ratio(rounds, all.getFirst(), baseline));
      });
      all.forEach(CallCosts::close);
    }
  }

  private double take(int calls, int events) {
    consumer.execute(MOVE_BOUND);
    Runnable call =
        () -> {
          int taken = consumer.numbers(TAKE, Math.max(1, events)).size();
          if (taken != events) {
            throw new IllegalStateException(
                "took %d events instead of %d".formatted(taken, events));
          }
        };
    return microsPerCall(consumer, calls, call) / Math.max(1, events);
  }

  private double append(String sql, String... rest) {
    return microsPerCall(
        producer,
        CALLS,
        () -> {
          var step =
              Stream.of(
                  "timed-%09d".formatted(appended / KINDS.size()),
                  KINDS.get((int) (appended % KINDS.size())));
          producer.numbers(sql, Stream.concat(step, Stream.of(rest)).toArray());
          appended++;
        });
  }

  private static double microsPerCall(Session session, int calls, Runnable call) {
    long backend = session.number("SELECT pg_backend_pid()");
    long before = Usage.mainThreadNanos(backend);
    for (int i = 0; i < calls; i++) {
      call.run();
    }
    return (Usage.mainThreadNanos(backend) - before) / 1e3 / calls;
  }

  private void awaitQueued(long events) {
    Stand.await(
        () -> consumer.number("SELECT count(*) FROM inbox_orders.subscription_event"),
        events,
        100_000_000,
        () -> "in " + name);
  }

  private String text(String query) {
    return producer.numbers(query).keySet().iterator().next();
  }

  @Override
  public void close() {
    producer.close();
    consumer.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
