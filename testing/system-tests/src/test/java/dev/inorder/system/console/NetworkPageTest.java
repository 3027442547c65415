package dev.inorder.system.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.CommandRun;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.experiment.Tables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Looks at the consoles of services in this process, which each test starts for itself. */
abstract class NetworkPageTest extends PageTest {
  static final String MARKUP = "<img src=x onerror=alert(1)>";
  static final String EMPTY = "{}";
  static final String SIGNED = "{\"actor\":\"anna\",\"reason\":\"test\"}";
  private static final String PLACE =
      "{\"flow_id\":\"order:%d\",\"event_id\":\"e%<d\",\"expected_seq\":0,\"kind\":\"order.placed\",\"schema\":1,\"payload\":{}}";

  /** The webhook fails for a request that contains one of these. */
  final Set<String> refused = ConcurrentHashMap.newKeySet();

  /** The requests that the webhook has accepted. */
  final List<String> accepted = new CopyOnWriteArrayList<>();

  /** How far the nodes' clock is ahead. */
  final AtomicReference<Duration> elapsed = new AtomicReference<>(Duration.ZERO);

  Path folder = Path.of("");

  private final List<AutoCloseable> running = new ArrayList<>();
  private final HttpServer other;

  NetworkPageTest() throws IOException {
    other = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    other.createContext("/hook", this::receive);
    other.createContext("/", exchange -> respond(exchange, 502, "<title>Bad Gateway</title>"));
    other.start();
  }

  @BeforeEach
  void reset(@TempDir Path empty) {
    folder = empty;
    refused.clear();
    accepted.clear();
    elapsed.set(Duration.ZERO);
    browser.show(1280, 900, "light");
    browser.complaints();
  }

  @AfterEach
  void stopServices() throws Exception {
    browser.open("about:blank");
    while (!running.isEmpty()) {
      running.removeLast().close();
    }
  }

  @AfterAll
  void stopOther() {
    other.stop(0);
  }

  <T extends AutoCloseable> T closedLater(T service) {
    running.add(service);
    return service;
  }

  ServedNode node(String name, String... upstreams) throws IOException {
    var lines = upstreams.length == 0 ? "" : "upstreams:\n" + String.join("", upstreams);
    return closedLater(
        ServedNode.start(folder, name, lines, () -> Instant.now().plus(elapsed.get())));
  }

  static String upstream(String name, Client producer) {
    return "  %s: { url: '%s', from: beginning }\n".formatted(name, producer.url());
  }

  /** An upstream behind a proxy that cannot reach it. */
  String brokenUpstream(String name) {
    return "  %s: { url: '%s', from: beginning }\n".formatted(name, otherUrl());
  }

  void subscribe(ServedNode node, String name, String... kinds) {
    var definition =
        """
        {"from":"beginning","kinds":["%s"],"webhook":{"url":"%s/hook","secrets":["whsec_%s"]}}\
        """
            .formatted(
                kinds.length == 0 ? "*" : String.join("\",\"", kinds), otherUrl(), "A".repeat(32));
    assertThat(node.consumer().put("/subscriptions/" + name, definition).status()).isIn(200, 201);
  }

  /** A reader whose flows all wait for a retry. The error of all but three ends with this line. */
  ServedNode failing(int flows, String frame) throws IOException {
    var orders = node("orders");
    var payments = node("payments", upstream("orders", orders.producer()));
    subscribe(payments, "charge");
    payments.consumer().post("/subscriptions/charge/pause", SIGNED);
    for (int first = 0; first < flows; first += 500) {
      var batch =
          IntStream.range(first, first + 500)
              .mapToObj(PLACE::formatted)
              .collect(joining(",", "{\"advances\":[", "]}"));
      assertThat(orders.producer().post("/flows/advance", batch).status()).isEqualTo(200);
    }
    var inbox = new Tables(folder.resolve("payments/data/payments/consumer.db.orders"));
    eventually(() -> assertThat(inbox.rows("SELECT 1 FROM subscription_event")).hasSize(flows));
    failForAnHour(inbox, frame);
    payments.consumer().post("/subscriptions/charge/resume", SIGNED);
    return payments;
  }

  private static void failForAnHour(Tables inbox, String frame) {
    try (var connection = DriverManager.getConnection(inbox.url());
        var statement = connection.createStatement()) {
      statement.execute("PRAGMA busy_timeout = 120000");
      statement.execute(
          """
          UPDATE subscription_event SET ready = 0, attempts = 9, failed_at = %d, retry_at = %<d + 3600000,
            error = CASE WHEN flow_id IN ('order:1', 'order:2', 'order:3') THEN 'no such card'
              ELSE 'ConnectException: the bank is down for ' || flow_id || char(10) || '  at Bank.charge(Bank.java:12)' || char(10) || '%s' END
          """
              .formatted(System.currentTimeMillis(), frame));
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Adds a reader that fetches once and never again. */
  static void fetchOnce(Client producer, String reader) {
    var fetch = "{\"consumer\":\"%s\",\"from\":\"beginning\"}".formatted(reader);
    assertThat(producer.post("/readers/" + reader + "/fetch", fetch).status()).isEqualTo(200);
  }

  /** Puts an event that no producer has committed into the inbox of the upstream orders. */
  void forge(ServedNode reader, String flow, int seq, String event) {
    var body =
        """
        {"event_id":"%s-forged-%d","flow_id":"%s","seq":%d,"kind":"order.%s","schema":1,"payload":{}}\
        """
            .formatted(flow, seq, flow, seq, event);
    eventually(() ->
        assertThat(reader.consumer().post("/inbox?source=orders", body).status()).isIn(200, 202));
  }

  void open(ServedNode node, String address) {
    browser.open(node.node().consoleUrl() + "/console/" + address);
  }

  static CommandRun run(ServedNode node, String command) {
    var places =
        " --producer=%s --consumer=%s".formatted(node.producer().url(), node.consumer().url());
    return CommandRun.execute(List.of((command + places).split(" ")));
  }

  static String explain(ServedNode node, String flow) {
    return run(node, "explain --source=orders " + flow).ok();
  }

  static String onMap(String side, String name) {
    return "#map .%s li[data-name='%s']".formatted(side, name);
  }

  void click(String css) {
    eventually(() -> browser.find(css).click());
  }

  void assertThatAllCanUseItOnAnyScreen() {
    assertThatAllCanUseIt();
    browser.show(360, 800, "light");
    assertThat(browser.number("document.documentElement.scrollWidth")).isEqualTo(360);
    browser.show(1280, 900, "light");
  }

  private String otherUrl() {
    return "http://127.0.0.1:" + other.getAddress().getPort();
  }

  private void receive(HttpExchange exchange) throws IOException {
    var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    boolean isRefused = refused.stream().anyMatch(body::contains);
    if (!isRefused) {
      accepted.add(body);
    }
    respond(exchange, isRefused ? 500 : 200, MARKUP);
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
