package dev.inorder.consumer.subscription;

import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.RunningConsumer;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A consumer with the flow types log and order, and a receiver. */
public abstract class SubscriptionFixture {
  public static final String BY = "{\"actor\":\"tester\",\"reason\":\"a test\"}";
  public static final String SOURCE = "00000000-0000-4000-8000-000000000001";
  public static final String OTHER_SOURCE = "00000000-0000-4000-8000-000000000002";

  public static final String TIME = "2026-01-02T03:04:05.678Z";
  public static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

  private static final String ORDER =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: open } }
        open: { on: { noted: open, paid: settled } }
        settled: { final: true }
      """;

  public final Receiver receiver = new Receiver();
  public final Map<String, String> settings = new HashMap<>();

  @TempDir public Path folder;

  @SuppressWarnings("NullAway.Init")
  public RunningConsumer consumer;

  public abstract Engine engine();

  @BeforeEach
  void startBoth() {
    receiver.start();
    settings.put("CONSUMER_DB", newDatabase());
    start(InstantSource.system());
  }

  @AfterEach
  void stopBoth() {
    receiver.close();
    consumer.close();
  }

  public String newDatabase() {
    return switch (engine()) {
      case SQLITE -> folder.resolve(UUID.randomUUID() + ".db").toString();
      case POSTGRES -> PostgresServer.newPlace();
    };
  }

  public void start(InstantSource clock) {
    consumer = RunningConsumer.with(settings, clock);
    consumer.put("/flow-types/log", "type: log");
    consumer.put("/flow-types/order", ORDER);
  }

  public void restart() {
    consumer.close();
    start(InstantSource.system());
  }

  /** Names the first source, adds another, and returns the query that selects it. */
  public String addSecondSource() {
    for (var source : List.of(SOURCE, OTHER_SOURCE)) {
      eventually(
          () -> assertThat(consumer.put("/sources/" + source, "{}").status()).isEqualTo(200));
    }
    return "?source=" + OTHER_SOURCE;
  }

  public void subscribe(String name, String members) {
    var reply = consumer.put("/subscriptions/" + name, "{" + members + "}");
    assertThat(reply.status()).as("%s", reply.body()).isIn(200, 201);
  }

  public static String event(String flow, int seq, String kind, String payload) {
    return """
    {"event_id":"%1$s-%2$d","flow_id":"%1$s","kind":"%3$s","payload":%4$s,"schema":1,"seq":%2$d}\
    """
        .formatted(flow, seq, kind, payload);
  }

  public static String logged(String flow, int seq) {
    return event(flow, seq, "log.noted", "{}");
  }

  /** Delivers events in one batch, and waits until all are applied. */
  public void apply(String... events) {
    applyTo("", events);
  }

  public void applyTo(String query, String... events) {
    applyBatch(query, "", events);
  }

  /** The same, with {@link #TIME} and {@link #TRACE} beside each event. */
  public void applyWithContext(String query, String... events) {
    var members =
        ",\"committed_at\":%s,\"traceparents\":%s"
            .formatted(
                nCopies(events.length, '"' + TIME + '"'),
                nCopies(events.length, '"' + TRACE + '"'));
    applyBatch(query, members, events);
  }

  /**
   * Restarts the consumer two days later, and waits until it has archived all but the last event.
   */
  public void archive() {
    consumer.close();
    settings.put("CONSUMER_KEEP_DAYS", "1");
    start(() -> Instant.now().plus(Duration.ofDays(2)));
    eventually(() -> assertThat(consumer.tables().inbox()).hasSize(1));
  }

  private void applyBatch(String query, String members, String... events) {
    var reply =
        consumer.post(
            "/inbox/batch" + query,
            "{\"events\":[" + String.join(",", events) + "]" + members + "}");
    assertThat(reply.items("results", "result")).as("%s", reply.body()).containsOnly("accepted");
    eventually(() ->
        assertThat(consumer.get("/overview" + query).body().at("/events/to_apply").asInt(-1))
            .isZero());
  }

  /** Applies the first event of so many flows. */
  public void applyFlows(String prefix, int flows) {
    apply(IntStream.range(0, flows).mapToObj(i -> logged(prefix + i, 1)).toArray(String[]::new));
  }

  /** Posts an operator's action with more members, in which single quotes stand for double ones. */
  public JsonNode act(String path, String members) {
    return consumer
        .post("/subscriptions/" + path, BY.replace("}", members.replace('\'', '"') + "}"))
        .body();
  }

  public JsonNode status(String name) {
    return consumer.get("/subscriptions/" + name).body();
  }

  public void awaitStatus(String name, String pointer, Object expected) {
    eventually(() ->
        assertThat(status(name).at(pointer).asText())
            .as("%s", status(name))
            .isEqualTo("" + expected));
  }

  public void awaitHandled(String name) {
    awaitStatus(name, "/lag", 0);
  }

  public static void eventually(ThrowingRunnable assertion) {
    Awaitility.await().untilAsserted(assertion);
  }
}
