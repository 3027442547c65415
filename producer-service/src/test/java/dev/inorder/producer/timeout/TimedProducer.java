package dev.inorder.producer.timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A producer with a type that has timeouts, and one way to append to it. */
final class TimedProducer implements AutoCloseable {
  /** The timeout of paid keeps the state, and cart is both initial and timed. */
  static final String ORDER =
      """
      type: order
      initial: cart
      states:
        cart: { on: { filled: cart, placed: placed, dropped: done }, after: { 7d: dropped } }
        placed: { on: { noted: placed, paid: paid, expired: done }, after: { 15m: expired } }
        paid: { on: { reminded: paid, declined: placed, shipped: done }, after: { 1d1h1m1s: reminded } }
        done: { final: true }
      """;

  enum Way {
    SQLITE,
    POSTGRES_HTTP,
    POSTGRES_SQL;

    static List<Way> all() {
      return PostgresServer.isInstalled() ? List.of(values()) : List.of(SQLITE);
    }
  }

  final Map<String, String> variables = new HashMap<>();
  final RunningProducer running;
  private final Way way;

  TimedProducer(Way way, Path folder, Map<String, String> settings) {
    this.way = way;
    variables.put("PRODUCER_RELAY", "off");
    variables.put("PRODUCER_NAME", "orders");
    if (way != Way.SQLITE) {
      variables.put("PRODUCER_DB", PostgresServer.newPlace());
    }
    variables.putAll(settings);
    running = RunningProducer.in(folder, variables);
    register(ORDER);
  }

  void register(String definition) {
    var response =
        running.send(running.request("/flow-types/order").PUT(BodyPublishers.ofString(definition)));
    assertThat(response.status()).as(response.body()).isIn(200, 201);
  }

  void append(String flow, String... events) {
    for (var event : events) {
      if (way == Way.POSTGRES_SQL) {
        running.column("SELECT append('%s', 'order.%s')".formatted(flow, event));
      } else {
        assertThat(post(flow, event).status()).isEqualTo(201);
      }
    }
  }

  RunningProducer.Answer post(String flow, String event) {
    return running.post(
        "/flows/" + flow + "/advance",
        "{\"event_id\":\"%s\",\"kind\":\"order.%s\"}".formatted(UUID.randomUUID(), event));
  }

  void erase(String flow) {
    if (way == Way.POSTGRES_SQL) {
      running.column("SELECT erase('%s')".formatted(flow));
    } else {
      var response =
          running.post("/flows/" + flow + "/erase", "{\"actor\":\"a\",\"reason\":\"r\"}");
      assertThat(response.status()).isLessThan(300);
    }
  }

  /** The database's time. */
  Instant now() {
    return way == Way.SQLITE
        ? running.clock.instant()
        : Instant.ofEpochMilli(
            Long.parseLong(
                running
                    .column("SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint")
                    .getFirst()));
  }

  /** PostgreSQL's clock cannot be moved, so the due times are. */
  void pass(Duration time) {
    if (way == Way.SQLITE) {
      running.clock.pass(time);
    } else {
      running.column("UPDATE flow SET due_at = due_at - %d RETURNING 1".formatted(time.toMillis()));
    }
  }

  /** As if the clock went back; on PostgreSQL, while the producer was stopped. */
  void setBack(Duration time) {
    if (way == Way.SQLITE) {
      running.clock.pass(time.negated());
    } else {
      pass(time.negated());
      running.column(
          "UPDATE outbox_log SET committed_at = committed_at + %d RETURNING 1"
              .formatted(time.toMillis()));
      running.restart(() -> {});
    }
  }

  JsonNode flow(String flow) {
    return running.get("/flows/" + flow).json();
  }

  Optional<Instant> dueAt(String flow) {
    return Optional.ofNullable(flow(flow).get("due_at")).map(at -> Instant.parse(at.asText()));
  }

  String why(String flow) {
    return running.get("/flows/" + flow + "/explain").json().path("why").asText();
  }

  List<String> events(String flow) {
    return running.get("/outbox?flow_id=" + flow).json().findValuesAsText("kind").stream()
        .map(kind -> kind.substring("order.".length()))
        .toList();
  }

  void awaitEvents(String flow, String... events) {
    await().untilAsserted(() -> assertThat(events(flow)).containsExactly(events));
  }

  void awaitNoneRunning() {
    await().until(() -> running.column("SELECT 1 FROM flow WHERE due_at IS NOT NULL").isEmpty());
  }

  double metric(String name) {
    return running
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(name + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void close() {
    running.close();
  }
}
