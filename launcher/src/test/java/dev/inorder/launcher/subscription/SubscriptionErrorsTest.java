package dev.inorder.launcher.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.subscription.ListenCommand.WebhookReceiver;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The subscription commands with bad input, a service that is too old, or a consumer that cannot
 * deliver.
 */
class SubscriptionErrorsTest {
  private final Map<String, String> responses =
      new ConcurrentHashMap<>(Map.of("GET /sources", "{\"sources\":[]}"));
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final StringWriter output = new StringWriter();
  private final HttpServer services =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  SubscriptionErrorsTest() throws IOException {
    services.createContext("/", this::respond);
    services.start();
  }

  @AfterEach
  void stop() {
    services.stop(0);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          subscriptions mail                    | ACTION
          subscriptions list mail               | list takes no argument
          subscriptions show                    | show takes NAME;
          subscriptions show mail --limit 0     | --limit must be 1 to
          subscriptions retry mail              | retry takes NAME FLOW
          subscriptions pause mail A --reason r | pause takes NAME;
          subscriptions pause mail              | needs a --reason
          subscriptions skip mail A --reason r  | needs the failed event's --seq
          subscriptions delete mail --source s  | delete takes no --source
          subscriptions cancel mail             | needs a --reason
          subscriptions rebuild mail --reason r | needs either --empty-with COMMAND or --emptied
          subscriptions rebuild mail --reason r --emptied --empty-with true | needs either
          subscriptions pause mail --reason r --timeout=-1    | --timeout of 0 to
          subscriptions skip mail A --reason r --seq 2-3      | must be one seq
          subscriptions replay mail --dry-run --seq 2,3       | a range such as 2-5
          subscriptions replay mail --dry-run --since 1.3.26  | --since must be a time
          listen --from yesterday               | --from
          """)
  void usageErrorSendsNothing(String command, String message) {
    assertThat(run(command)).isEqualTo(2);
    assertThat(output.toString()).contains(message).hasLineCount(1);
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"subscriptions", "subscriptions pause mail --reason r", "listen", "flow", "tail"})
  void serviceWithoutAVersionIsRefusedBeforeAnyOtherRequest(String command) {
    responses.put("GET /health/live", "{\"status\":\"live\"}");

    assertThat(run(command)).isEqualTo(1);
    assertThat(output.toString()).contains("is too old", "upgrade them").hasLineCount(1);
    assertThat(requests).containsOnly("GET /health/live");
  }

  @Test
  void versionIsCheckedOncePerCommand() {
    responses.put("GET /health/live", "{\"status\":\"live\",\"version\":\"0.5.0\"}");
    responses.put("GET /subscriptions/mail", "{}");
    responses.put("GET /subscriptions/mail/flows", "{\"items\":[]}");

    assertThat(run("subscriptions show mail")).isZero();
    assertThat(requests).containsOnlyOnce("GET /health/live");
  }

  @Test
  void rebuildResumesNeitherAfterACancelledReplayNorStartsWithoutItsHistory() {
    responses.put("GET /subscriptions/mail", "{\"state\":\"paused\",\"idle\":true}");
    responses.put("POST /subscriptions/mail/pause", "{}");
    responses.put(
        "POST /subscriptions/mail/replay", "{\"events\":2,\"waiting\":1,\"not_stored\":5}");
    var rebuild = "subscriptions rebuild mail --reason r --empty-with true";

    assertThat(run(rebuild)).isEqualTo(1);
    assertThat(output.toString()).contains("would lack up to 5 events");
    assertThat(requests).doesNotContain("POST /subscriptions/mail/pause");
    assertThat(run("subscriptions rebuild mail --reason r --emptied")).isEqualTo(1);
    assertThat(output.toString()).doesNotContain("Replaying");
    assertThat(run(rebuild + " --yes")).isEqualTo(1);
    assertThat(output.toString()).contains("the replay was cancelled");
    assertThat(requests).doesNotContain("POST /subscriptions/mail/resume");
  }

  @Test
  void listenFailsAndUnsubscribesIfTheConsumerCannotReachIt() {
    responses.put("PUT /subscriptions/listen", "{}");
    responses.put(
        "GET /subscriptions/listen", "{\"state\":\"down\",\"reason\":\"cannot connect\"}");
    assertThat(run("listen")).isEqualTo(1);
    assertThat(output.toString()).contains("cannot deliver", "cannot connect", "container");
    assertThat(requests).contains("DELETE /subscriptions/listen");
  }

  @Test
  void listenFailsIfItsSubscriptionIsDeleted() {
    responses.put("PUT /subscriptions/listen", "{}");
    assertThat(run("listen")).isEqualTo(1);
    assertThat(output.toString()).contains("Not found").doesNotContain("failed to delete");
  }

  @Test
  void receiverAcceptsOnlyFreshRequestsSignedWithItsSecret() throws Exception {
    var received = new CopyOnWriteArrayList<Object>();
    try (var receiver = new WebhookReceiver(received::add)) {
      var now = Instant.now();
      assertThat(deliver(receiver.url(), "whsec_" + "A".repeat(32), now)).isEqualTo(401);
      assertThat(deliver(receiver.url(), receiver.secret(), now.minusSeconds(600))).isEqualTo(401);
      assertThat(received).isEmpty();
      assertThat(deliver(receiver.url(), receiver.secret(), now)).isEqualTo(204);
      assertThat(received).hasSize(1);
    }
  }

  private static int deliver(String url, String secret, Instant at) throws Exception {
    var body = "{}".getBytes(UTF_8);
    var request =
        HttpRequest.newBuilder(URI.create(url)).POST(HttpRequest.BodyPublishers.ofByteArray(body));
    Seal.ofMessage("msg_1", body, at, List.of(SealingSecret.parse(secret).orElseThrow()))
        .headers()
        .forEach(request::header);
    try (var client = HttpClient.newHttpClient()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }

  private int run(String command) {
    var arguments = new ArrayList<>(List.of(command.split(" ")));
    var url = "http://127.0.0.1:" + services.getAddress().getPort();
    arguments.addAll(List.of("--producer", url, "--consumer", url));
    var out = new PrintWriter(output);
    return InorderCommand.execute(out, out, arguments.toArray(String[]::new));
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      var path = exchange.getRequestURI().getPath().replaceFirst("listen-.*", "listen");
      var request = exchange.getRequestMethod() + " " + path;
      requests.add(request);
      var body =
          responses.getOrDefault(request, "{\"code\":\"not_found\",\"title\":\"Not found\"}");
      exchange.sendResponseHeaders(responses.containsKey(request) ? 200 : 404, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
