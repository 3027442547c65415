package dev.inorder.bench.network;

import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Target;
import dev.inorder.bench.harness.Usage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Counts the pages and rows that failing flows cost a reader, with few of them and with ten times
 * as many.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
final class ManyFailures {
  private static final int FEW = 10_000;
  private static final int BATCH = 300;
  private static final int CHUNK = 1_000;
  private static final int IDLE_SECONDS = 20;

  private static final String APPEND =
      "SELECT count(outbox.append('%s' || i, '%s.changed', '{}')) FROM generate_series(%d, %d) AS i";
  private static final String FAIL =
      "SELECT count(inbox.fail('stock', 'flow-' || i, 1, 'no stock for flow-' || i)) FROM generate_series(%d, %d) AS i";
  private static final String TAKE =
      "SELECT inbox.done(count(*)) FROM inbox.take('stock', %d)".formatted(BATCH);
  private static final String WRITTEN_HERE =
      "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_xact_user_tables";
  private static final String STATISTICS =
      "SELECT sum(%s) FROM pg_stat_statements WHERE dbid = (SELECT oid FROM pg_database WHERE datname = '%s') AND %s";
  private static final String BY_NODE = "userid = '%s'::regrole".formatted(Network.ROLE);

  private final Network network;
  private final int flows;
  private final Member producer;
  private final Member reader;
  private final String queue;
  private final Figures figures = new Figures();

  private ManyFailures(Network network, int flows) {
    this.network = network;
    this.flows = flows;
    this.producer = network.add("orders" + flows).start(List.of(), "").ready();
    this.reader = network.add("stock" + flows).start(List.of(producer), "").ready();
    this.queue = "inbox_%s.subscription_event".formatted(producer);
  }

  static List<Target> measure(Network network) {
    int count = network.scaled(FEW, CHUNK);
    var few = new ManyFailures(network, count).run();
    var many = new ManyFailures(network, 10 * count).run();
    List<Target> targets = new ArrayList<>();
    Stream.of(
            "idle_pages_per_s_without_worker",
            "idle_pages_per_s_in_backoff",
            "idle_pages_per_s_when_due",
            "pages_per_fail",
            "rows_per_fail",
            "pages_per_retry",
            "rows_per_retry")
        .forEach(name ->
            targets.add(
                Target.atMost(
                    name + ": ten times the flows", many.get(name) / few.get(name), 1.5)));
    targets.add(
        Target.atLeast(
            "healthy events handled during the larger retry",
            many.get("healthy_events_during_retry"),
            1));
    return targets;
  }

  private Figures run() {
    network.out().printf("%,d flows%n", flows);
    reader.session().execute("SELECT inbox.subscribe('stock', '{*}')");
    for (int first = 0; first < flows; first += CHUNK) {
      producer
          .session()
          .number(APPEND.formatted("flow-", producer, first, Math.min(flows, first + CHUNK) - 1));
    }
    reader.await(
        "SELECT count(*) FROM pg_namespace WHERE nspname = 'inbox_%s'".formatted(producer), 1);
    reader.await("SELECT count(*) FROM " + queue, flows);
    figures.put("idle_pages_per_s_without_worker", idle());

    for (int first = 0; first < flows - BATCH; first += CHUNK) {
      reader.session().number(FAIL.formatted(first, Math.min(flows - BATCH, first + CHUNK) - 1));
    }
    postponeRetries();
    failLastBatch();
    postponeRetries();
    figures.put("idle_pages_per_s_in_backoff", idle());
    figures.put(
        "pages_per_scrape_of_producer", pages(producer, () -> scrape(producer.producerUrl())));
    figures.put(
        "pages_per_scrape_of_consumer", pages(reader, () -> scrape(reader.consumer().url())));

    long start = System.nanoTime();
    reader.consumer().get("/subscriptions/stock/errors").body().required("items");
    figures.put("seconds_to_group", (System.nanoTime() - start) / 1e9);
    figures.put("pages_per_retry", pages(reader, this::retryAll) / flows);
    figures.put(
        "rows_per_retry",
        sum("rows", reader, BY_NODE + " AND query ILIKE '%UPDATE%subscription_event%'") / flows);
    figures.put("idle_pages_per_s_when_due", idle());

    postponeRetries();
    retryBesideHealthyFlows();
    figures.put("peak_resident_mb", Usage.of(reader.pid()).peakMb()).print(network.out());
    producer.kill();
    reader.kill();
    return figures;
  }

  /** The batch is taken and rolled back, and each of its events is then reported. */
  private void failLastBatch() {
    try (var worker = new Session(reader.databaseUrl())) {
      worker.execute("BEGIN");
      require(worker.number(TAKE), BATCH, "taken events");
      worker.execute("ROLLBACK; BEGIN");
      reset();
      long before = worker.number(WRITTEN_HERE);
      worker.number(FAIL.formatted(flows - BATCH, flows - 1));
      figures.put("rows_per_fail", (double) (worker.number(WRITTEN_HERE) - before) / BATCH);
      figures.put(
          "pages_per_fail",
          sum("shared_blks_hit + shared_blks_read", reader, "query LIKE '%inbox.fail%'") / BATCH);
      worker.execute("COMMIT");
    }
  }

  /** No retry is due afterwards, as between the attempts of a long outage. */
  private void postponeRetries() {
    reader
        .session()
        .execute(
            "UPDATE %s SET retry_at = failed_at + 3600000 WHERE retry_at IS NOT NULL"
                .formatted(queue));
    reader.session().execute("VACUUM ANALYZE " + queue);
  }

  /** A worker handles the retried flows and the new ones, which arrive one at a time. */
  private void retryBesideHealthyFlows() {
    long start = System.nanoTime();
    var retry = CompletableFuture.runAsync(this::retryAll, Thread::startVirtualThread);
    int appended = 0;
    do {
      producer.session().number(APPEND.formatted("healthy-", producer, appended, appended));
      appended++;
      reader.session().number(TAKE);
      FixedRate.sleepUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(10));
    } while (!retry.isDone());
    retry.join();
    figures.put("seconds_to_retry", (System.nanoTime() - start) / 1e9);
    figures.put("healthy_events_appended", appended);
    figures.put(
        "healthy_events_during_retry",
        (double)
            reader
                .session()
                .number(
                    "SELECT count(*) FROM inbox_%s.subscription_cursor WHERE flow_id LIKE 'healthy-%%'"
                        .formatted(producer)));
  }

  private void retryAll() {
    var request = "{\"actor\":\"bench\",\"reason\":\"bench\"%s}";
    var step = reader.consumer().post("/subscriptions/stock/retry", request.formatted("")).body();
    while (step.has("next_cursor")) {
      step =
          reader
              .consumer()
              .post(
                  "/subscriptions/stock/retry",
                  request.formatted(",\"cursor\":" + step.path("next_cursor")))
              .body();
    }
    require(
        step.required("done").asLong() + step.required("held").asLong(), flows, "retried flows");
  }

  private double idle() {
    // What a change has caused ends within this time.
    FixedRate.sleepUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(5));
    return pages(
            reader,
            () -> FixedRate.sleepUntil(System.nanoTime() + TimeUnit.SECONDS.toNanos(IDLE_SECONDS)))
        / IDLE_SECONDS;
  }

  private double pages(Member member, Runnable work) {
    reset();
    work.run();
    return sum("shared_blks_hit + shared_blks_read", member, BY_NODE);
  }

  private void reset() {
    network.statistics().execute("SELECT pg_stat_statements_reset()");
  }

  private double sum(String column, Member member, String condition) {
    return (double) network.statistics().number(STATISTICS.formatted(column, member, condition));
  }

  private static void scrape(URI service) {
    try (var metrics = service.resolve("/metrics").toURL().openStream()) {
      metrics.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void require(long found, long expected, String what) {
    if (found != expected) {
      throw new IllegalStateException(
          "expected %d %s, but found %d".formatted(expected, what, found));
    }
  }
}
