package dev.inorder.system.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.fixtures.FreePort;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The commands subscriptions, explain and listen against real services. */
@Processes({})
@Tag("proof")
class SubscriptionCommandsIT extends StackTest {
  private static final String COMMAND = HOME.resolve("inorder").toAbsolutePath().toString();
  private static final String WEBHOOK =
      "{\"webhook\":{\"url\":\"%s\",\"secrets\":[\"whsec_" + "A".repeat(32) + "\"]}}";
  private static final String REASON = "--reason=ticket 42";

  private final List<Process> processes = new ArrayList<>();
  private final HttpServer receiver =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  SubscriptionCommandsIT() throws IOException {
    receiver.createContext("/", SubscriptionCommandsIT::rejectAllButSeqOne);
    receiver.start();
  }

  @Override
  public Surroundings surroundings() {
    var flows = HOME.resolve("flows").toAbsolutePath().toString();
    return super.surroundings().with(Map.of("PRODUCER_FLOWS", flows, "CONSUMER_FLOWS", flows));
  }

  @AfterEach
  void stopReceivers() {
    receiver.stop(0);
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
  }

  @Test
  void failingFlowIsExplainedAndSkippedOnlyAtTheShownSeq() throws Exception {
    stack.startAll();
    assertThat(run("subscriptions").ok()).isEqualTo("No subscriptions.\n");
    subscribe();
    var flow = "-a 'b";
    for (var kind : List.of("order.placed", "order.paid", "order.shipped")) {
      run("advance", "--data={\"total\":1}", "--wait=applied", "--", flow, kind).ok();
    }
    awaitOutput(
        "(?s)mail: last handled seq 1, lag 2.*Seq 2 failed on attempt \\d+: status 500: no\\\\u001b",
        "explain",
        "--",
        flow);
    assertThat(run("subscriptions").ok())
        .containsPattern("mail +active +2 +\\d+ s +1 +\\d+ +status 500");
    assertThat(run("explain", "--json", "--", flow).json().at("/subscriptions/0/lag").asInt())
        .isEqualTo(2);
    assertThat(run("projection", "--", flow).ok())
        .containsPattern("subscriptions\\[0].handled_seq +1");
    assertThat(run("subscriptions", "show", "mail", "--json").json().at("/flows/0/seq").asInt())
        .isEqualTo(2);
    assertThat(run("subscriptions", "skip", "mail", REASON, "--dry-run", "--", flow).ok())
        .startsWith("dry run, would be skipped: seq 2 of " + flow);

    var shown = run("subscriptions", "show", "mail").ok();
    assertThat(paste(shown, "retry")).isZero();
    assertThat(paste(shown, "skip")).isZero();
    awaitOutput("Seq 3 failed", "explain", "--", flow);
    assertThat(paste(shown, "skip")).isEqualTo(1);
    assertThat(output()).contains("is not failing at seq 2");
    assertThat(consumer().get("/acts").body().findValuesAsText("act"))
        .containsExactly("skip", "retry");

    assertThat(run("subscriptions", "show", "mail").ok())
        .containsPattern("(?s)skipped flow.* 2 +order.paid.*: TEXT.*replay mail --skipped");
    var explained = run("explain", "--", flow).ok();
    assertThat(explained).contains("Seq 2 was skipped at");
    assertThat(paste(explained, "replay")).isZero();
    assertThat(output()).startsWith("replaying: 1 event ").doesNotContain("[y/N]");
    awaitOutput("Seq 2 failed", "explain", "--", flow);
  }

  @Test
  @Processes(Service.CONSUMER)
  void pausedAndDownAreExplainedAndDryRunsChangeNothing() throws Exception {
    stack.startAll();
    subscribe();
    assertThat(run("subscriptions", "pause", "mail", REASON, "--dry-run").ok())
        .startsWith("dry run, would be paused");
    assertThat(run("subscriptions", "pause", "mail", REASON, "--actor=ann").ok())
        .isEqualTo("paused: subscription mail\n");
    assertThat(consumer().get("/acts").body().findValuesAsText("actor")).containsExactly("ann");
    run("advance", "A", "reserved", "--amount=3", "--wait=applied").ok();
    assertThat(run("subscriptions").ok()).contains("paused: ticket 42");
    var explained = run("explain", "A").ok();
    assertThat(explained).contains("mail (paused): nothing handled, lag 1", "ticket 42");

    receiver.stop(0);
    assertThat(paste(explained, "resume")).isZero();
    awaitOutput("(?s)mail \\(down\\).*cannot connect.*subscriptions show mail", "explain", "A");
    assertThat(run("subscriptions", "delete", "mail", "--dry-run").ok())
        .isEqualTo("dry run, would be deleted: subscription mail, lag 1\n");
    assertThat(run("subscriptions", "delete", "mail").errors())
        .contains("1 waiting event", "--yes");
    assertThat(
            run("subscriptions", "delete", "mail", "--yes", "--json")
                .json()
                .path("result")
                .asText())
        .isEqualTo("deleted");
    assertThat(run("subscriptions", "show", "mail").errors()).contains("mail does not exist");

    stack.kill(Service.CONSUMER);
    var withoutConsumer = run("explain", "A");
    assertThat(withoutConsumer.ok()).startsWith("Waiting on the");
    assertThat(withoutConsumer.errors()).contains("subscriptions are not shown: no response");
  }

  @Test
  void showListsEverySourceAndItsCommandsNameTheSource() throws Exception {
    stack.startAll();
    run("advance", "A", "reserved", "--amount=3", "--wait=applied").ok();
    var other = "1ba75bdb-67d0-40af-965d-4caadd4c52d1";
    assertThat(consumer().put("/sources/" + other, "{}").status()).isEqualTo(200);
    var fromNow = definition().replaceFirst("\\{", "{\"from\":\"now\",");
    assertThat(consumer().put("/subscriptions/mail", fromNow).status()).isEqualTo(201);
    var event =
        "{\"event_id\":\"A%d\",\"flow_id\":\"A\",\"seq\":%<d,\"kind\":\"%s\",\"schema\":1,\"payload\":{\"amount\":3}}";
    consumer().post("/inbox?source=" + other, event.formatted(1, "reserved"));
    consumer().post("/inbox?source=" + other, event.formatted(2, "confirmed"));
    awaitOutput("Source " + other, "subscriptions", "show", "mail");

    assertThat(run("explain", "A").ok()).doesNotContain("Subscription");
    assertThat(run("subscriptions", "skip", "mail", "A", "--seq=2", REASON).exitCode())
        .isEqualTo(1);
    assertThat(paste(run("subscriptions", "show", "mail").ok(), "skip")).isZero();
  }

  @Test
  void listenPrintsExactEventsAndUnsubscribesOnSigterm() throws Exception {
    stack.startAll();
    var listen = shell("exec ./inorder listen --kinds 'order.*'");
    await().until(() -> output().contains("listening"));
    var url = subscriptions().at("/0/webhook/url").asText();
    assertThat(new Client(URI.create(url)).post("/", "{}").status()).isEqualTo(401);
    var data = "{\"note\":\"\\u001b\\u009b\",\"tiny\":0.0000001,\"total\":12.50}";
    run("advance", "A", "reserved", "--amount=3", "--wait=applied").ok();
    run("advance", "o\u202e1", "order.placed", "--data=" + data).ok();
    await().until(() -> output().endsWith("}\n"));
    assertThat(output())
        .hasLineCount(2)
        .endsWithIgnoringCase("\no\\u202e1  1  order.placed  " + data + "\n");

    listen.destroy();
    assertThat(exitCode(listen)).isEqualTo(128 + 15);
    assertThat(subscriptions()).isEmpty();
    assertThat(output()).hasLineCount(2);
  }

  @Test
  void listenPrintsTheNamedProducersSourceOrElseLabelsAll() throws Exception {
    stack.startAll();
    run("advance", "A", "reserved", "--amount=3", "--wait=applied").ok();
    var other = "1ba75bdb-67d0-40af-965d-4caadd4c52d1";
    assertThat(consumer().put("/sources/" + other, "{}").status()).isEqualTo(200);
    consumer().post("/inbox?source=" + other, Step.of("Other", 5).getFirst().event());

    var all = shell("exec ./inorder listen --from beginning");
    await().until(() -> output().contains(other + "  Other  1") && output().contains("  A  1"));
    all.destroy();
    exitCode(all);

    shell("exec ./inorder listen --from beginning --producer " + producer().url());
    await().until(() -> output().contains("\nA  1") && subscriptions().at("/0/lag").asInt(1) == 0);
    assertThat(output()).doesNotContain("Other");
  }

  @Test
  void listenUnsubscribesWhenItsOutputIsClosed() throws Exception {
    stack.startAll();
    var pipe = shell("set -o pipefail; ./inorder listen --json --from beginning | head -n 1");
    await()
        .until(() -> {
          run("advance", "A" + System.nanoTime(), "reserved", "--amount=3", "--wait=applied").ok();
          return !pipe.isAlive();
        });
    assertThat(pipe.exitValue()).isZero();
    assertThat(output()).contains("\"previous_seq\":0,\"committed_at\":").hasLineCount(2);
    assertThat(subscriptions()).isEmpty();
  }

  @Test
  void upPassesTheSubscriptionSettingsAndListenReportsARefusedHost() throws Exception {
    Files.writeString(folder.resolve("subscriptions.yaml"), "mail: " + definition());
    int port = FreePort.find();
    shell(
        "CONSUMER_PORT=%d CONSUMER_SUBSCRIPTIONS=subscriptions.yaml CONSUMER_WEBHOOK_HOSTS=localhost exec ./inorder up consumer"
            .formatted(port),
        Map.of());
    await().until(() -> output().contains("serving http"));
    var consumer = "--consumer=http://127.0.0.1:" + port;

    var refused = CommandRun.execute(List.of("listen", consumer));
    assertThat(refused.errors()).contains("add it to CONSUMER_WEBHOOK_HOSTS").hasLineCount(1);
    assertThat(refused.exitCode()).isEqualTo(1);
    assertThat(runCommand("subscriptions", consumer)).contains("mail  active").hasLineCount(2);
  }

  private static void rejectAllButSeqOne(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      exchange.sendResponseHeaders(body.contains("\"seq\":1}") ? 200 : 500, 0);
      exchange.getResponseBody().write("no\u001b[2J".getBytes(UTF_8));
    }
  }

  private String definition() {
    return WEBHOOK.formatted("http://127.0.0.1:" + receiver.getAddress().getPort());
  }

  private void subscribe() {
    assertThat(consumer().put("/subscriptions/mail", definition()).status()).isEqualTo(201);
  }

  private JsonNode subscriptions() {
    return consumer().get("/subscriptions").body().path("items");
  }

  private CommandRun run(String... arguments) {
    return CommandRun.against(stack, arguments);
  }

  private void awaitOutput(String pattern, String... arguments) {
    await().untilAsserted(() -> assertThat(run(arguments).ok()).containsPattern(pattern));
  }

  /** Runs the suggested command for an action in a shell, and returns its exit code. */
  private int paste(String shown, String action) throws Exception {
    var line = shown.lines().filter(each -> each.contains("./inorder subscriptions " + action));
    return exitCode(shell(line.findFirst().orElseThrow()));
  }

  private Process shell(String script) throws IOException {
    return shell(
        script,
        Map.of(
            "PRODUCER_URL", producer().url().toString(),
            "CONSUMER_URL", consumer().url().toString()));
  }

  private Process shell(String script, Map<String, String> environment) throws IOException {
    var builder =
        new ProcessBuilder("bash", "-c", script.replace("./inorder", "'" + COMMAND + "'"))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
    builder.environment().putAll(environment);
    processes.add(builder.start());
    return processes.getLast();
  }

  private int exitCode(Process process) throws InterruptedException {
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return process.exitValue();
  }

  private String output() throws IOException {
    return Files.readString(folder.resolve("output"));
  }
}
