package dev.inorder.bench.subscription;

import static java.util.stream.Collectors.joining;

import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.bench.postgres.Turns;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares publishing to Kafka with one {@code take} worker on PostgreSQL, with 1 kB payloads. Each
 * turn has a new subscription, and ends when the database has all its events as handled.
 */
public final class PublishingCosts {
  private static final int TURN_EVENTS = 30_000;
  private static final int BATCH = 100;
  private static final int WARM_UP_ROUNDS = 9;
  private static final long POLL_NANOS = 20_000_000;
  private static final String SIGNATURE = "{\"actor\":\"bench\",\"reason\":\"a benchmark\"}";
  private static final List<String> CONTENDERS = List.of("take and insert", "take only", "kafka");

  /** The worker receives each payload, and does nothing with it. */
  private static final String TAKE = "SELECT event_id, seq, payload FROM take('bench', ?)";

  /** The worker stores each event, as the broker does. */
  private static final String TAKE_AND_INSERT =
      "INSERT INTO public.handled " + TAKE + " RETURNING event_id, seq";

  private static final String APPLIED = "SELECT max(position) FROM effect";
  private static final String QUEUED = "SELECT max(position) FROM subscription_feed";
  private static final String IS_EMPTY =
      """
      SELECT 1 FROM subscription WHERE (
        SELECT position FROM subscription_event WHERE subscription = id AND ready = 1 ORDER BY position DESC LIMIT 1
      ) IS NULL\
      """;

  private final Stand stand;
  private final Session session;
  private final KafkaBroker broker;
  private final int events;
  private final Random random = new Random(1);
  private int turns;

  private enum Shape {
    SINGLE_EVENTS,
    MANY_FLOWS,
    ONE_FLOW;

    /** Flows of three events take turns, as those of concurrent callers would. */
    int flowOf(int event) {
      return switch (this) {
        case SINGLE_EVENTS -> event;
        case MANY_FLOWS -> event / (3 * BATCH) * BATCH + event % BATCH;
        case ONE_FLOW -> 0;
      };
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private PublishingCosts(Stand stand, Session session, KafkaBroker broker, double scale) {
    this.stand = stand;
    this.session = session;
    this.broker = broker;
    this.events = (int) Math.ceil(TURN_EVENTS * scale / BATCH) * BATCH;
  }

  public static void run(
      Path checkout, double scale, Predicate<String> isSelected, PrintStream out) {
    var shapes =
        Stream.of(Shape.values()).filter(each -> isSelected.test(each.toString())).toList();
    if (shapes.isEmpty()) {
      throw new IllegalStateException("--only matches none of " + List.of(Shape.values()));
    }
    try (var broker = KafkaBroker.optimising();
        var stand = Stand.start(checkout, List.of())) {
      stand.switchToPostgres();
      stand.stop(Service.CONSUMER);
      stand.start(Service.CONSUMER, Map.of("CONSUMER_KAFKA", broker.address()));
      for (var service : List.of(Service.CONSUMER, Service.PRODUCER)) {
        stand.send(service, "PUT", "/flow-types/log", "{\"type\":\"log\"}").require(201);
      }
      try (var session = new Session(stand.database(Service.CONSUMER))) {
        new PublishingCosts(stand, session, broker, scale)
            .measure(shapes, Turns.rounds(scale), out);
      }
      stand.finish();
    }
  }

  private void measure(List<Shape> shapes, int rounds, PrintStream out) {
    for (int i = 0; i < WARM_UP_ROUNDS; i++) {
      var shape = shapes.get(i % shapes.size());
      List.of("take only", "kafka", "kafka").forEach(each -> live(each, shape));
    }
    for (var shape : shapes) {
      compare(shape + ", from the producer", each -> live(each, shape), rounds, out);
      compare(shape + ", from a backlog", each -> backlog(each, shape), rounds, out);
    }
  }

  private static void compare(
      String title, ToDoubleFunction<String> turn, int rounds, PrintStream out) {
    out.println(title);
    var results = new Rounds<>(CONTENDERS, rounds, turn, out);
    out.println(results.ratio("kafka", "take and insert"));
    out.println(results.ratio("kafka", "take only"));
  }

  private double live(String contender, Shape shape) {
    return turn(contender, () -> {}, () -> commit(shape));
  }

  private double backlog(String contender, Shape shape) {
    Runnable fill =
        () -> {
          subscription("POST", "/pause", SIGNATURE, 200);
          commit(shape);
        };
    return turn(contender, fill, () -> subscription("POST", "/resume", SIGNATURE, 200));
  }

  private double turn(String contender, Runnable untimed, Runnable timed) {
    boolean isKafka = contender.equals("kafka");
    var topic = new ScratchTopic(broker, "turn" + ++turns).create();
    subscription(
        "PUT", "", isKafka ? "{\"kafka\":{\"topic\":\"" + topic.name() + "\"}}" : "{}", 201);
    var sql = contender.equals("take only") ? TAKE : TAKE_AND_INSERT;
    session.execute("CREATE TABLE public.handled (event_id text, seq bigint, payload json)");
    untimed.run();
    Map<String, Long> seqs = new HashMap<>();
    long begin = System.nanoTime();
    var worker = CompletableFuture.runAsync(isKafka ? () -> {} : () -> take(sql, seqs));
    timed.run();
    stand.await(() -> session.number(IS_EMPTY), 1, POLL_NANOS);
    worker.join();
    double rate = events * 1e9 / (System.nanoTime() - begin);

    topic.read(record ->
        count(seqs, record.key(), Long.parseLong(ScratchTopic.header(record, "ce_sequence"))));
    if (seqs.values().stream().mapToLong(Long::longValue).sum() != events) {
      throw new IllegalStateException(contender + " did not handle every event; " + stand.log());
    }
    subscription("DELETE", "", "{\"force\":true}", 200);
    stand.await(() -> 1 - session.number("SELECT count(*) FROM subscription_feed"), 1, POLL_NANOS);
    session.execute("DROP TABLE public.handled");
    return rate;
  }

  private void take(String sql, Map<String, Long> seqs) {
    try (var worker = new Session(stand.database(Service.CONSUMER))) {
      for (int left = events; left > 0; ) {
        var taken =
            worker.numbers(
                "WITH taken AS (%s) SELECT * FROM taken WHERE (SELECT done(count(*)) FROM taken) > 0"
                    .formatted(sql),
                BATCH);
        taken.forEach((id, seq) -> count(seqs, id.substring(0, id.indexOf('.')), seq));
        left -= taken.size();
        FixedRate.sleep(taken.size() < BATCH ? 0.01 : 0);
      }
    }
  }

  private static void count(Map<String, Long> seqs, String flow, long seq) {
    if (seqs.merge(flow, 1L, Long::sum) != seq) {
      throw new IllegalStateException("seq %d of flow %s is out of order".formatted(seq, flow));
    }
  }

  /** Commits a turn's events, and returns when the subscription has queued them. */
  private void commit(Shape shape) {
    long before = session.number(APPLIED);
    for (int first = 0; first < events; first += BATCH) {
      var body =
          IntStream.range(first, first + BATCH)
              .mapToObj(i -> advance(shape, i))
              .collect(joining(",", "{\"advances\":[", "]}"));
      stand.send(Service.PRODUCER, "POST", "/flows/advance", body).require(200);
    }
    stand.await(() -> session.number(QUEUED), before + events, POLL_NANOS);
  }

  private String advance(Shape shape, int event) {
    var noise = new byte[741];
    random.nextBytes(noise);
    var flow = "t" + (1_000 + turns) + "-" + (10_000_000 + shape.flowOf(event));
    return "{\"flow_id\":\"%1$s\",\"event_id\":\"%1$s.%2$d\",\"kind\":\"log.noted\",\"payload\":{\"text\":\"%3$s\"}}"
        .formatted(flow, event, Base64.getEncoder().encodeToString(noise));
  }

  private void subscription(String method, String below, String json, int status) {
    stand.send(Service.CONSUMER, method, "/subscriptions/bench" + below, json).require(status);
  }
}
