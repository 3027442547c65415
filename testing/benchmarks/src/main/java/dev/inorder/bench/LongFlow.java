package dev.inorder.bench;

import static java.util.stream.Collectors.joining;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.Signals;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/** The cost per event of each stage for a flow of 1,000,000 events, relative to one of 100,000. */
final class LongFlow {
  static final List<String> STAGES = List.of("append", "claim", "apply", "page");

  private static final int BATCH = 1_000;
  private static final long POLL_NANOS = 100_000_000;
  private static final Pattern ACCEPTED = Pattern.compile("\"accepted\":(\\d+)");
  private static final Pattern APPLIED = Pattern.compile("\"applied\":(\\d+)");
  private static final Pattern CURSOR = Pattern.compile("\"next_cursor\":\"([^\"]+)");

  /** Lets a whole flow wait in the inbox, so that applying is measured separately. */
  private static final Map<String, String> MANUAL =
      Map.of(
          "CONSUMER_APPLY",
          "manual",
          "CONSUMER_INBOX_LIMIT",
          "999999999",
          "CONSUMER_FLOW_LIMIT",
          "999999999");

  private final Stand stand;
  private final String flow;
  private final long events;

  private LongFlow(Stand stand, String flow, double events) {
    this.stand = stand;
    this.flow = flow;
    this.events = (long) Math.ceil(events / BATCH) * BATCH;
  }

  static Figures measure(Stand stand, double scale) {
    TypedWorkloads.register(stand);
    stand.stop(Service.CONSUMER);
    stand.start(Service.CONSUMER, MANUAL);
    new LongFlow(stand, "f0", 100_000 * scale).run(); // warm-up
    var shorter = new LongFlow(stand, "f1", 100_000 * scale).run();
    var longer = new LongFlow(stand, "f2", 1_000_000 * scale).run();
    var figures = new Figures();
    for (var stage : STAGES) {
      figures.put(stage + "_ratio", longer.get(stage) / shorter.get(stage));
    }
    return figures;
  }

  /** The relay is suspended during the append: a restarted one would have to warm up again. */
  private Figures run() {
    var figures = new Figures();
    var relay = List.of(stand.process(Service.RELAY).pid());
    Signals.suspend(relay);
    try {
      figures.put("append", microsPerEvent(this::append));
    } finally {
      Signals.resume(relay);
    }
    return figures
        .put("claim", microsPerEvent(this::awaitAccepted))
        .put("apply", microsPerEvent(this::apply))
        .put("page", microsPerEvent(this::page));
  }

  private double microsPerEvent(Runnable stage) {
    long begin = System.nanoTime();
    stage.run();
    return (System.nanoTime() - begin) / 1e3 / events;
  }

  private void append() {
    try (var producer = new Connection(stand.url(Service.PRODUCER))) {
      for (long from = 0; from < events; from += BATCH) {
        var batch = LongStream.range(from, from + BATCH).mapToObj(this::advance);
        producer
            .post("/flows/advance", batch.collect(joining(",", "{\"advances\":[", "]}")))
            .require(200);
      }
    }
  }

  private String advance(long number) {
    return """
    {"flow_id":"%s","event_id":"%s-%08d","kind":"b.ticked","payload":{"amount":3}}\
    """
        .formatted(flow, flow, number);
  }

  private void awaitAccepted() {
    try (var producer = new Connection(stand.url(Service.PRODUCER))) {
      stand.await(() -> number(ACCEPTED, producer.get("/flows/" + flow)), events, POLL_NANOS);
    }
  }

  private void apply() {
    var applied = new AtomicLong();
    var path = "/projection/" + flow + "/apply";
    try (var consumer = new Connection(stand.url(Service.CONSUMER))) {
      stand.await(() -> applied.addAndGet(number(APPLIED, consumer.post(path, "{}"))), events, 0);
    }
  }

  private void page() {
    page(Service.PRODUCER, "/outbox");
    page(Service.CONSUMER, "/inbox");
    page(Service.CONSUMER, "/effects");
  }

  private void page(Service service, String list) {
    var first = list + "?limit=500&flow_id=" + flow;
    try (var connection = new Connection(stand.url(service))) {
      var cursor = find(CURSOR, connection.get(first));
      while (cursor.isPresent()) {
        cursor = find(CURSOR, connection.get(first + "&cursor=" + cursor.get()));
      }
    }
  }

  private static long number(Pattern member, Connection.Reply reply) {
    return Long.parseLong(find(member, reply).orElseThrow());
  }

  private static Optional<String> find(Pattern member, Connection.Reply reply) {
    return member.matcher(reply.require(200)).results().findFirst().map(found -> found.group(1));
  }
}
