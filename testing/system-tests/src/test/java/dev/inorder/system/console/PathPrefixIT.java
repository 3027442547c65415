package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.NewEvent;
import dev.inorder.client.ProducerClient;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import dev.inorder.system.operations.Nginx;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Each service under a path of one nginx, which is configured as the manual says. */
@ExtendWith(Nginx.Installed.class)
class PathPrefixIT extends PageTest {
  private static final String ADVANCE =
      "{\"event_id\":\"%s\",\"expected_seq\":0,\"kind\":\"log.noted\",\"payload\":{}}";

  private final Deque<AutoCloseable> started = new ArrayDeque<>();
  private String producer = "";
  private String consumer = "";
  private String relay = "";

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    var stack =
        new Stack(
            Surroundings.closed(StackTest.HOME, folder).forAShortLife(), (service, line) -> {});
    started.push(stack);
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER);
    var services =
        new Nginx(
            folder,
            location("/shop/orders", stack.client(Service.PRODUCER))
                + location("/stock", stack.client(Service.CONSUMER)));
    started.push(services);
    producer = services.url() + "/shop/orders";
    consumer = services.url() + "/stock/";
    for (var url : List.of(producer, consumer)) {
      assertThat(new Client(URI.create(url)).put("/flow-types/log", "{\"type\":\"log\"}").status())
          .isEqualTo(201);
    }
    stack.start(
        Service.RELAY, Map.of("RELAY_PRODUCER_URL", producer, "RELAY_CONSUMER_URL", consumer));
    var front = new Nginx(folder, location("/relay", stack.client(Service.RELAY)));
    started.push(front);
    relay = front.url() + "/relay";
  }

  @AfterAll
  void stop() throws Exception {
    for (var each : started) {
      each.close();
    }
  }

  private static String location(String prefix, Client service) throws IOException {
    var manual = Files.readString(StackTest.HOME.resolve("docs/deploy/proxies.md"));
    int start = manual.indexOf("location /orders/");
    return manual
        .substring(start, manual.indexOf("```", start))
        .replace("/orders", prefix)
        .replace("127.0.0.1:8081", service.url().getAuthority());
  }

  @Test
  void linksStayUnderThePrefix() throws Exception {
    var url = URI.create(producer + "/flows/a%2Fb/advance");
    var request =
        HttpRequest.newBuilder(url)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(ADVANCE.formatted("a/b-1")));
    try (var http = HttpClient.newHttpClient()) {
      var response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
      assertThat(response.headers().firstValue("Location"))
          .as(response.body())
          .contains("/shop/orders/outbox/a%2Fb-1");
    }
    for (var base : List.of(producer, consumer.replaceFirst("/$", ""), relay)) {
      var client = new Client(URI.create(base));
      var server = client.get("/openapi.json").body().at("/servers/0/url").asText();
      assertThat(URI.create(base + "/openapi.json").resolve(server)).hasToString(base + "/");
      assertThat(URI.create(base).resolve(client.get("/").body().path("docs").asText()))
          .hasToString(base + "/docs");
    }
  }

  @Test
  void commandsAndTheRelayUseUrlsWithAPath() {
    assertThat(
            StackTest.runCommand(
                "advance", "c/d", "log.noted", "--wait=applied", "--producer=" + producer))
        .contains("it is applied");
    assertThat(StackTest.runCommand("inbox", "--producer=" + producer, "--consumer=" + consumer))
        .contains("c/d");
    assertThat(new Client(URI.create(relay)).get("/health/ready").status()).isEqualTo(200);
  }

  @Test
  void javaClientAndAnUpstreamUseAUrlWithAPath(@TempDir Path folder) {
    ProducerClient.builder(URI.create(producer))
        .build()
        .advance(NewEvent.of("U", "log.noted", "{}").withEventId("U1"));
    try (var node =
        new NodeProcess(
            "audit", Surroundings.closed(StackTest.HOME, folder).forAShortLife(), ignored -> {})) {
      node.configure("upstreams: { orders: { url: '%s', from: beginning } }".formatted(producer));
      node.start(Map.of());
      StackTest.await().until(() -> node.consumer().get("/inbox/U1?source=orders").status() == 200);
    }
    // Other tests would wait for this reader.
    new Client(URI.create(producer)).send("DELETE", "/readers/audit", Optional.empty());
  }

  @Test
  void consoleShowsFlowsOfBothServices() {
    new Client(URI.create(producer)).post("/flows/C/advance?wait=applied", ADVANCE.formatted("C1"));
    browser.open(relay + "/console");
    awaitText(row("C"), "log");
    assertThat(new Client(URI.create(relay)).get("/console/api/consumer/inbox/C1").status())
        .isEqualTo(200);
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void apiPageSendsRequestsUnderThePrefix() {
    browser.open(producer + "/docs#/health/metrics");
    eventually(() -> browser.press("#operations-health-metrics", "Execute"));
    awaitText("#operations-health-metrics", producer + "/metrics", "# TYPE");
  }
}
