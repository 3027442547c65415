package dev.inorder.launcher.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.terminal.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands before a producer that says one thing now and another thing then. */
class UnsteadyProducerTest {
  private static final Said NOT_NOW =
      new Said(503, "{\"code\":\"storage_unavailable\",\"title\":\"Not now\",\"detail\":\"busy\"}");

  private final Queue<Said> answers = new ArrayDeque<>();
  private final List<String> asked = new ArrayList<>();
  private final StringWriter output = new StringWriter();
  private final HttpServer producer;

  private record Said(int status, String body) {}

  UnsteadyProducerTest() throws IOException {
    producer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  }

  @BeforeEach
  void start() {
    producer.createContext("/", this::answer);
    producer.start();
  }

  @AfterEach
  void stop() {
    producer.stop(0);
  }

  @Test
  void typedRetrySendsTheSameEventIdAndData() {
    answers.add(NOT_NOW);
    answers.add(new Said(200, "{\"result\":\"existing\",\"event\":{\"seq\":1}}"));
    assertThat(run("advance", "eu/42", "order.paid", "--data", "{\"total\":12.50}")).isZero();
    assertThat(asked.get(1))
        .startsWith("POST /flows/eu%2F42/advance")
        .contains("event_id", "12.50")
        .doesNotContain("expected_seq")
        .isEqualTo(asked.get(0));
  }

  @Test
  void aStepThatCannotBeCommittedNowIsSentAgainAsItWas() {
    answers.add(new Said(404, "{\"code\":\"not_found\"}"));
    answers.add(new Said(200, "{\"items\":[]}"));
    answers.add(NOT_NOW);
    answers.add(new Said(201, "{\"result\":\"committed\",\"event\":{\"seq\":1}}"));
    answers.add(NOT_NOW); // A failed check for a stall does not change the result.

    assertThat(run("advance", "A", "reserved", "--amount", "3")).isZero();
    assertThat(output.toString()).startsWith("committed: seq 1 of A");
    assertThat(asked).hasSize(5);
    assertThat(asked.get(3)).startsWith("POST /flows/A/advance").isEqualTo(asked.get(2));
  }

  @Test
  void aFlowThatWentOnWhileItWasLookedAtNeedsNoRetry() {
    answers.add(new Said(200, "{\"ledgers\":{\"committed\":1,\"accepted\":0,\"applied\":0}}"));
    answers.add(new Said(200, "{\"items\":[]}"));
    answers.add(new Said(200, "{}"));

    assertThat(run("retry", "A")).isZero();
    assertThat(output.toString()).startsWith("Flow A has already advanced.");
  }

  @Test
  void aFlowThatOnlyTheConsumerKnowsHasNoAmountYet() {
    answers.add(new Said(200, "{\"seq\":0,\"state\":\"new\",\"amount\":0}"));

    assertThat(run("advance", "A", "reserved")).isEqualTo(ExitCode.WRONG_USE.code());
    assertThat(output.toString()).contains("needs an --amount");
    assertThat(asked).hasSize(1);
  }

  @Test
  void whatOnlyAnOperatorCanMoveIsNoSuccessOfARetry() {
    var explanation = "{\"holder\":\"operator\",\"seq\":4}";
    answers.add(new Said(200, "{\"seq\":0,\"processing\":{\"progress\":\"idle\"}}"));
    answers.add(new Said(200, explanation));
    answers.add(new Said(200, explanation));

    assertThat(run("retry", "A")).isEqualTo(ExitCode.REFUSED.code());
    assertThat(output.toString()).startsWith("Flow A has no event that can be retried.");
  }

  @Test
  void whateverElseAnswersThereIsNotTakenForTheProducer() {
    answers.add(new Said(502, "<html>Bad gateway</html>"));

    assertThat(run("retry", "A")).isEqualTo(ExitCode.UNAVAILABLE.code());
    assertThat(output.toString())
        .contains("returned HTTP 502 and does not look like an Inorder producer");
  }

  @Test
  void whatWasCommittedIsSaidAlsoWhereNothingExplainsWhyItWaits() {
    answers.add(new Said(200, "{\"seq\":0,\"state\":\"new\",\"amount\":3}"));
    var event = "{\"seq\":1,\"event_id\":\"A-1\"}";
    answers.add(
        new Said(
            202,
            "{\"result\":\"committed\",\"event\":%s,\"reached\":\"committed\"}".formatted(event)));
    answers.add(NOT_NOW);

    run("advance", "A", "reserved", "--amount=3", "--wait=applied");
    assertThat(output.toString()).contains("committed: seq 1 of A", "Not now: busy");
  }

  @Test
  void wrongTokenIsReportedAsSuch() {
    answers.add(new Said(401, "{\"code\":\"unauthorized\"}"));
    assertThat(run("flow")).isEqualTo(ExitCode.REFUSED.code());
    assertThat(output.toString()).contains("INORDER_TOKEN").doesNotContain("an Inorder producer");
  }

  @Test
  void errorIsEscapedInTextAndJson() {
    answers.add(new Said(409, "{\"code\":\"x\",\"detail\":\"a\\nb\\u009b\\u200b\"}"));
    run("explain", "A", "--json");
    assertThat(output.toString())
        .hasLineCount(2)
        .contains("a\\u000ab\\u009b\\u200b", "a\\nb\\u009b\\u200b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "flow --token madeup",
        "flow --token=madeup",
        "check postgres://a:madeup@h/d",
        "outbox --limit=postgres://a:madeup@h/d",
        "migrate --to p.db --from postgres://a:madeup@h/d"
      })
  void usageErrorHidesSecrets(String command) {
    assertThat(run(command.split(" "))).isEqualTo(ExitCode.WRONG_USE.code());
    assertThat(output.toString()).startsWith("inorder: ").doesNotContain("madeup");
  }

  private int run(String... arguments) {
    var whole = new ArrayList<>(List.of(arguments));
    whole.add("--producer=http://127.0.0.1:" + producer.getAddress().getPort());
    var out = new PrintWriter(output);
    return InorderCommand.execute(out, out, whole.toArray(String[]::new));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      var path = exchange.getRequestURI().getPath();
      if (!path.equals("/health/live")) {
        asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body);
      }
      var said =
          switch (path) {
            case "/health/live" -> new Said(200, "{\"status\":\"live\",\"version\":\"0.5.0\"}");
            case "/readers" -> new Said(200, "{\"relay\":true,\"items\":[]}");
            default -> answers.remove();
          };
      var bytes = said.body().getBytes(UTF_8);
      exchange.sendResponseHeaders(said.status(), bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
