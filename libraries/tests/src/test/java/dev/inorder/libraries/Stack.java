package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * PostgreSQL and the three services, which all tests of a JVM share. The role {@code app} has only
 * the documented grants.
 */
final class Stack {
  static final String NEEDED = "dev.inorder.fixtures.PostgresServer#isInstalled";
  static final String TOKEN = "the-token-of-the-tests";
  static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
  static final Path HOME = Path.of(System.getProperty("inorder.home", "../../.."));
  static final URI PRODUCER = URI.create("http://127.0.0.1:" + FreePort.find());
  static final URI CONSUMER = URI.create("http://127.0.0.1:" + FreePort.find());
  static final PostgresServer POSTGRES = PostgresServer.with("fsync=off");
  static final String APP_URL = POSTGRES.url().replace("user=inorder", "user=app");
  static final HikariDataSource POOL = new HikariDataSource();

  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final List<Process> SERVICES = new CopyOnWriteArrayList<>();
  private static final AtomicInteger NAMES = new AtomicInteger();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(new Shutdown(SERVICES, POSTGRES)));
    startServices();
    POSTGRES.query(
        """
        CREATE ROLE app LOGIN; GRANT USAGE ON SCHEMA outbox, inbox TO app; GRANT CREATE ON SCHEMA public TO app;
        GRANT EXECUTE ON FUNCTION outbox.append, outbox.append_validated, outbox.erase, outbox.read_flow, outbox.read_events, inbox.take, inbox.fail TO app
        """);
    POOL.setJdbcUrl(APP_URL);
    register("log", "{\"type\":\"log\"}");
  }

  private Stack() {}

  private static void startServices() {
    var flows = HOME.resolve("flows").toString();
    var tokens = "write:%s,operate:%<s,relay:%<s".formatted(TOKEN);
    start(
        "producer-service",
        Map.of(
            "PRODUCER_PORT",
            "" + PRODUCER.getPort(),
            "PRODUCER_DB",
            POSTGRES.url() + "&currentSchema=outbox",
            "PRODUCER_FLOWS",
            flows,
            "PRODUCER_TOKENS",
            tokens));
    start(
        "consumer-service",
        Map.of(
            "CONSUMER_PORT",
            "" + CONSUMER.getPort(),
            "CONSUMER_DB",
            POSTGRES.url() + "&currentSchema=inbox",
            "CONSUMER_FLOWS",
            flows));
    start(
        "relay-worker",
        Map.of(
            "RELAY_PORT",
            "0",
            "RELAY_PRODUCER_URL",
            PRODUCER.toString(),
            "RELAY_CONSUMER_URL",
            CONSUMER.toString(),
            "RELAY_PRODUCER_TOKEN",
            TOKEN));
    for (var service : List.of(PRODUCER, CONSUMER)) {
      eventually(() -> request(service, "GET", "/health/ready", ""));
    }
  }

  private static void start(String service, Map<String, String> settings) {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var jar = HOME.resolve(service + "/target/" + service + ".jar").toString();
    var builder =
        new ProcessBuilder(
            java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-jar", jar);
    builder.environment().putAll(settings);
    try {
      var log = Files.createDirectories(Path.of("target")).resolve(service + ".log");
      SERVICES.add(builder.redirectErrorStream(true).redirectOutput(log.toFile()).start());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A class of its own, so that it runs even if the initialisation of this one fails. */
  private record Shutdown(List<Process> services, PostgresServer postgres) implements Runnable {
    @Override
    public void run() {
      services.forEach(Process::destroyForcibly);
      postgres.close();
    }
  }

  static void eventually(ThrowingRunnable assertion) {
    Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .ignoreExceptionsInstanceOf(UncheckedIOException.class)
        .untilAsserted(assertion);
  }

  /** A name that no other test has, for a flow, table, type or subscription. */
  static String newName() {
    return "t" + NAMES.incrementAndGet();
  }

  static JsonNode request(URI service, String method, String path, String body) {
    var request =
        HttpRequest.newBuilder(service.resolve(path))
            .header("Content-Type", "application/json")
            .header("Authorization", "Bearer " + TOKEN)
            .method(method, BodyPublishers.ofString(body));
    try {
      var response = HTTP.send(request.build(), BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isBetween(200, 299);
      return new ObjectMapper().readTree(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  static void register(String type, String definition) {
    request(CONSUMER, "PUT", "/flow-types/" + type, definition);
    request(PRODUCER, "PUT", "/flow-types/" + type, definition);
  }

  static void subscribe(String name, String... kinds) {
    request(
        CONSUMER,
        "PUT",
        "/subscriptions/" + name,
        "{\"from\":\"beginning\",\"kinds\":[\"%s\"]}".formatted(String.join("\",\"", kinds)));
  }

  static JsonNode subscription(String name) {
    return request(CONSUMER, "GET", "/subscriptions/" + name, "");
  }

  static void awaitLag(String subscription, int events) {
    eventually(
        () -> assertThat(subscription(subscription).path("lag").asInt(-1)).isEqualTo(events));
  }

  /** Appends one event for each flow ID, and waits until the subscription has them all. */
  static void queue(String subscription, String kind, List<String> flows) throws SQLException {
    int before = subscription(subscription).path("lag").asInt();
    append(kind, flows);
    awaitLag(subscription, before + flows.size());
  }

  static void append(String kind, List<String> flows) throws SQLException {
    var outbox = new Outbox();
    try (var connection = transaction()) {
      for (var flow : flows) {
        outbox.append(connection, flow, kind, "{\"total\":12.50}");
      }
      connection.commit();
    }
  }

  static void appendTraced(String flow, String kind) throws SQLException {
    try (var connection = transaction()) {
      new Outbox().append(connection, NewEvent.of(flow, kind, "{}").withTraceparent(TRACE));
      connection.commit();
    }
  }

  static Connection transaction() throws SQLException {
    var connection = POOL.getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  static void execute(Connection connection, String sql) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Runs a class of the tests in a JVM of its own, whose output goes to a file. */
  static Process launch(Class<?> main, Path output, String... arguments) throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var classes = System.getProperty("java.class.path");
    var builder =
        new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", classes, main.getName());
    builder.command().addAll(List.of(arguments));
    return builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
  }

  static void execute(String sql) {
    new JdbcTemplate(POOL).execute(sql);
  }

  /** The first column of each row. */
  static List<String> query(String sql) throws SQLException {
    try (var connection = POOL.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery(sql)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }

  /** The committed events of a flow in canonical form. */
  static List<String> committed(String flow) {
    return POSTGRES
        .query(
            "SELECT body FROM outbox.outbox_log WHERE flow_id = '%s' ORDER BY seq".formatted(flow))
        .lines()
        .filter(line -> !line.isBlank())
        .toList();
  }
}
