package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.kit.http.Route;
import dev.inorder.system.api.Description.Operation;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What each program says of itself is all that it serves, and every answer in it is given: the
 * files beside this class ask for them one by one.
 */
@Tag("proof")
class OpenApiTest {
  @TempDir Path folder;

  @Test
  void theProducerIsWhatItSays() throws Exception {
    var database = folder.resolve("producer.db");
    try (var producer = Served.producer(database, 5, Served.KNOWN);
        var inspection = new Inspection(producer)) {
      inspect(producer, inspection, "producer.requests");
      InProcessStack.damage("jdbc:sqlite:" + database, "outbox", "A1");
      inspection.ask(Asked.read("producer-interventions.requests"));
      inspection.ask(Asked.read("producer-readers.requests"));
      inspection.ask(Asked.read("producer-erasure.requests"));
      breakDown(database, inspection);
      compare(inspection);
    }
  }

  @Test
  void theConsumerIsWhatItSays() throws Exception {
    var database = folder.resolve("consumer.db");
    var broker = KafkaBroker.begin();
    var settings = new HashMap<>(Served.KNOWN);
    settings.put("CONSUMER_KAFKA", broker.address());
    try (broker;
        var consumer = Served.consumer(database, 2, settings);
        var inspection = new Inspection(consumer)) {
      inspect(consumer, inspection, "consumer.requests");
      InProcessStack.damage("jdbc:sqlite:" + database, "inbox", "B2");
      inspection.ask(Asked.read("consumer-interventions.requests"));
      park(database);
      inspection.ask(Asked.read("consumer-upstreams.requests"));
      subscribe(database, inspection);
      changeTopic(new ScratchTopic(broker, "shop").create(), inspection);
      var erase =
          "POST /projection/door:1/erase {\"actor\":\"anna\",\"reason\":\"ticket 42\"%s} -> %s";
      ask(inspection, erase.formatted("", "409 confirmation_required"));
      ask(inspection, erase.formatted(",\"force\":true", "200 erasing"));
      breakDown(database, inspection);
      compare(inspection);
    }
  }

  @Test
  void theRelayIsWhatItSays() throws Exception {
    var consumer = Served.consumer(folder.resolve("consumer.db"), 2);
    var producer = Served.producer(folder.resolve("producer.db"), 4);
    try (var relay = Served.relay(producer.port(), consumer.port(), Served.KNOWN);
        var inspection = new Inspection(relay)) {
      inspect(relay, inspection, "relay.requests");
      producer.close();
      consumer.close();
      awaitNotReady(inspection);
      compare(inspection);
    }
  }

  private static void inspect(Served program, Inspection inspection, String requests)
      throws Exception {
    var operations = inspection.description().operations();
    assertThat(operations.stream().map(OpenApiTest::line))
        .containsExactlyInAnyOrderElementsOf(
            program.routes().stream()
                .filter(OpenApiTest::isDescribed)
                .map(Inspection::line)
                .toList());
    assertThat(operations.stream().flatMap(each -> each.untrueExamples().stream())).isEmpty();
    inspection.ask(Asked.read("common.requests"));
    inspection.ask(Asked.read(requests));
    inspection.askWrongly();
  }

  private static void park(Path database) throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
        var statement = connection.createStatement()) {
      statement.execute(
          "INSERT INTO parked VALUES ('A', 1, 'other', 'sequence_conflict', 0, 0, 0), ('B', 1, NULL, 'missing', 0, 0, 0)");
    }
  }

  /** The receiver asks for a long delay, so that the number of attempts stays at one. */
  private static void subscribe(Path database, Inspection inspection) throws Exception {
    var receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().add("Retry-After", "3600");
          exchange.sendResponseHeaders(500, -1);
          exchange.close();
        });
    receiver.start();
    try {
      var put =
          """
          PUT /subscriptions/mail {"kinds":["reserved"],"from":"beginning","webhook":{\
          "url":"http://127.0.0.1:%d/","secrets":["whsec_%%s"]}} -> %%s\
          """
              .formatted(receiver.getAddress().getPort());
      inspection.ask(
          Stream.of(
                  put.formatted("A".repeat(32), "201 created"),
                  put.formatted("A".repeat(32), "200 unchanged"),
                  put.formatted("B".repeat(32), "200 updated"))
              .map(Asked::parse)
              .toList());
      var failing = Asked.parse("GET /subscriptions/mail -> 200 failing");
      await().untilAsserted(() -> inspection.ask(List.of(failing)));
      inspection.ask(Asked.read("consumer-subscriptions.requests"));
      missAnEvent(inspection, receiver.getAddress().getPort());
      inspection.ask(Asked.read("consumer-missed.requests"));
      // The example of a cancellation takes back events, which a replay queues in the background.
      await()
          .until(
              () -> !inspection.read("/subscriptions/mail").matches("(?s).*\"to_replay\":[1-9].*"));
      ask(
          inspection,
          "POST /subscriptions/mail/cancel {\"actor\":\"anna\",\"reason\":\"ticket 42\"} -> 200 cancelled");
      stallReplay(database);
      ask(
          inspection,
          "POST /subscriptions/mail/replay {\"actor\":\"anna\",\"reason\":\"again\"} -> 409 replay_running");
      ask(inspection, "DELETE /subscriptions/mail {\"force\":true} -> 200 deleted");
    } finally {
      receiver.stop(0);
    }
  }

  private static void changeTopic(ScratchTopic topic, Inspection inspection) throws Exception {
    var mail = "/subscriptions/mail";
    ask(
        inspection,
        "PUT " + mail + " {\"from\":\"beginning\",\"kafka\":{\"topic\":\"shop\"}} -> 201 created");
    await().until(() -> !topic.records().isEmpty());
    topic.grow(5);
    inspection.ask(Asked.read("consumer-topics.requests"));
    topic.broker().kill();
    ask(inspection, "GET " + mail + "/topics -> 502 kafka_unavailable");
    ask(inspection, "GET " + mail + "?consumer_group=mailer -> 502 kafka_unavailable");
    var accept = "{\"actor\":\"anna\",\"reason\":\"again\",\"change\":\"cluster\"}";
    ask(inspection, "POST " + mail + "/topics/accept " + accept + " -> 502 kafka_unavailable");
    ask(inspection, "DELETE " + mail + " -> 200 deleted");
  }

  /** An event is applied while the subscription lacks its kind. */
  private static void missAnEvent(Inspection inspection, int receiverPort) throws Exception {
    var put =
        """
        PUT /subscriptions/mail {"kinds":["%%s"],"from":"now","webhook":{\
        "url":"http://127.0.0.1:%d/","secrets":["whsec_%s"]}} -> %%s\
        """
            .formatted(receiverPort, "A".repeat(32));
    ask(inspection, put.formatted("door.closed", "201 created"));
    ask(inspection, put.formatted("confirmed", "200 updated"));
    inspection.prepare(
        "/inbox",
        """
        {"event_id":"T2","flow_id":"door:1","kind":"door.closed","payload":{},"schema":1,"seq":2}\
        """);
    inspection.prepare("/projection/door:1/apply", "{\"max_steps\":1}");
    // A change of kinds moves the subscription past the event before it responds.
    ask(inspection, put.formatted("released", "200 updated"));
    ask(inspection, put.formatted("door.*", "200 updated"));
    await().untilAsserted(() -> ask(inspection, "GET /missed -> 200 missed"));
  }

  /** Stores a replay that never ends, because the runner looks for one only with has_work. */
  private static void stallReplay(Path database) throws SQLException {
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
        var statement = connection.createStatement()) {
      statement.execute("PRAGMA busy_timeout = 120000");
      statement.execute("BEGIN IMMEDIATE");
      statement.execute("UPDATE subscription_feed SET has_work = 0");
      statement.execute(
          "REPLACE INTO subscription_replay (subscription, only_flow, only_missed, kinds, flow_id, seq, events, queued) SELECT id, NULL, 0, '*', '', 0, 1, 0 FROM subscription");
      statement.execute("COMMIT");
    }
  }

  private static void ask(Inspection inspection, String line) throws Exception {
    inspection.ask(List.of(Asked.parse(line)));
  }

  /** The console is a page, and what it asks is handed on to a service that describes it. */
  private static boolean isDescribed(Route route) {
    return !route.path().startsWith("/console");
  }

  private static String line(Operation operation) {
    return operation + " " + List.copyOf(operation.parameters("query")) + " " + operation.role();
  }

  /** First nothing can be written, then nothing is there any more. */
  private static void breakDown(Path database, Inspection inspection) throws Exception {
    var operations = inspection.description().operations();
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
        var statement = connection.createStatement()) {
      statement.execute("BEGIN IMMEDIATE");
      // The first one is a write. Each waits for the lock, so one is enough.
      inspection.askWhileBroken(operations.subList(0, 1));
      awaitNotReady(inspection);
      statement.execute("COMMIT");
      statement.execute("PRAGMA foreign_keys = OFF");
      for (var table : tables(database)) {
        statement.execute("DROP TABLE " + table);
      }
    }
    inspection.askWhileBroken(operations);
  }

  private static List<String> tables(Path database) throws SQLException {
    List<String> tables = new ArrayList<>();
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + database);
        var statement = connection.createStatement();
        var names =
            statement.executeQuery(
                "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'")) {
      while (names.next()) {
        tables.add(names.getString(1));
      }
    }
    return tables;
  }

  private static void awaitNotReady(Inspection inspection) {
    var notReady = Asked.parse("GET /health/ready -> 503 not_ready");
    await().untilAsserted(() -> inspection.ask(List.of(notReady)));
  }

  private static void compare(Inspection inspection) {
    var all = inspection.description().operations();
    Set<String> expected = new TreeSet<>();
    all.forEach(operation -> expected.addAll(operation.answers()));
    Set<String> given = new TreeSet<>(inspection.given());
    all.forEach(operation -> givenToAll(operation).forEach(given::add));
    assertThat(expected).as("never given").filteredOn(answer -> !given.contains(answer)).isEmpty();
    assertThat(given)
        .as("not described")
        .filteredOn(answer -> !expected.contains(answer))
        .isEmpty();
  }

  /**
   * What no request can be made to get at will, and what does not depend on the route: a stop
   * (HttpStopTest), too many requests (RateLimitTest), a body that does not come
   * (HttpBodyDeadlineTest), a commit whose end is not known (HttpFailureTest, FailingDiskIT). Which
   * operations commit, the description alone says.
   */
  private static Stream<String> givenToAll(Operation operation) {
    var stopping = operation + " -> 503 application/problem+json storage_unavailable";
    var tooMany = operation + " -> 429 application/problem+json too_many_requests";
    var slow = operation + " -> 408 application/problem+json request_timeout";
    var unknown = operation + " -> 503 application/problem+json commit_unknown";
    List<String> given = new ArrayList<>(List.of(stopping));
    if (operation.hasBody()) {
      given.add(slow);
    }
    if (!operation.isAt("/health/live") && !operation.isAt("/health/ready")) {
      given.add(tooMany);
    }
    return Stream.concat(given.stream(), operation.answers().stream().filter(unknown::equals));
  }
}
