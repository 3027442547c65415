package dev.inorder.launcher.subscription;

import static dev.inorder.launcher.subscription.SubscriptionsCommand.SUBSCRIPTIONS;
import static dev.inorder.launcher.terminal.CommandFailed.refused;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Limits;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.launcher.client.ClientCommand;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.SourceOption;
import dev.inorder.launcher.client.SourceOption.Source;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./inorder listen}. */
@Command(
    header = "Receive webhooks and print them until Ctrl-C.",
    description = {
      "Start a receiver on loopback, subscribe it temporarily, and print the flow, seq, kind and"
          + " payload of each event delivered. With --json, print each request body, which also has committed_at, traceparent and attempt.",
      "The consumer must run on this machine and outside a container. Exit code 1 if it cannot"
          + " reach the receiver."
    },
    footer = {"", "Example: ./inorder listen --kinds 'order.*' --from beginning"})
public final class ListenCommand extends ClientCommand {
  private static final String SAME_MACHINE =
      "listen needs a consumer on this machine and outside a container";

  private enum From {
    NOW,
    BEGINNING
  }

  @Option(
      names = "--kinds",
      paramLabel = "KIND",
      split = ",",
      description = "Only these kinds, such as order.paid or 'order.*'. Default: all.")
  private List<String> kinds = new ArrayList<>();

  @Option(
      names = "--from",
      paramLabel = "START",
      description = "now, or beginning to include past events. Default: now.")
  private From from = From.NOW;

  @Option(
      names = "--source",
      paramLabel = "NAME|ID",
      description = "Only events of this source. Default: that of --producer if given, else all.")
  private Optional<String> source = Optional.empty();

  /** The only source whose events are printed. */
  private volatile Optional<String> selected = Optional.empty();

  private volatile boolean showsSource;

  private final String name =
      "listen-%012x".formatted(ThreadLocalRandom.current().nextLong(1L << 48));
  private final Query subscription = SUBSCRIPTIONS.item(name);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private volatile boolean hasReceived;
  private boolean mayExist;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var consumer = servers.consumer();
    selectSource();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> unsubscribe(consumer)));
    try (var receiver = new WebhookReceiver(this::print)) {
      try {
        subscribe(consumer, receiver);
        watch(consumer);
      } finally {
        unsubscribe(consumer);
      }
    }
    return ExitCode.DONE.code();
  }

  /** A subscription covers all sources, so the others' events are dropped here. */
  private void selectSource() {
    var given = source.map(text -> SourceOption.resolve(text, servers));
    var all = servers.sources().stream().map(Source::key).toList();
    if (given.isPresent() && !all.contains(given) && !all.contains(Optional.<String>empty())) {
      throw refused(
          "the consumer has no source %s; add it with PUT /sources/%<s".formatted(given.get()));
    }
    selected = given.or(() -> servers.producerOption().flatMap(ignored -> servers.source()));
    showsSource = selected.isEmpty() && all.size() > 1;
  }

  /** Synchronized, so that a Ctrl-C during the request still deletes what it creates. */
  private synchronized void subscribe(Server consumer, WebhookReceiver receiver) {
    if (isStopped()) {
      return;
    }
    try {
      consumer.put(subscription, definition(receiver));
      mayExist = true;
    } catch (CommandFailed e) {
      mayExist = e.getCause() != null && !(e.getCause() instanceof ConnectException);
      throw refusal(e);
    }
    output.warn("listening as subscription " + name + "; press Ctrl-C to stop");
    if (!consumer.url().getHost().matches("localhost|127\\.[\\d.]+|\\[::1]")) {
      output.warn(consumer.url() + " may be unable to deliver here; " + SAME_MACHINE);
    }
  }

  private JsonNode definition(WebhookReceiver receiver) {
    var definition =
        ExactJson.MAPPER.createObjectNode().put("from", from.name().toLowerCase(Locale.ROOT));
    kinds.forEach(kind -> definition.withArrayProperty("kinds").add(kind));
    definition
        .putObject("webhook")
        .put("url", receiver.url())
        .put("concurrency", 1)
        .put("temporary", true)
        .putArray("secrets")
        .add(receiver.secret());
    return definition;
  }

  private static CommandFailed refusal(CommandFailed failure) {
    return String.valueOf(failure.getMessage()).contains("CONSUMER_WEBHOOK_HOSTS")
        ? failure.asRefusal(
            "the consumer refuses webhooks to %s; add it to CONSUMER_WEBHOOK_HOSTS (%s)"
                .formatted(WebhookReceiver.HOST, SAME_MACHINE))
        : failure;
  }

  /**
   * Reports each new reason why events do not arrive; the receiver alone would see only silence.
   */
  private void watch(Server consumer) throws InterruptedException {
    var reported = "";
    while (!stopped.await(1, TimeUnit.SECONDS)) {
      var trouble = poll(consumer);
      if (!trouble.isEmpty() && !trouble.equals(reported)) {
        output.warn(trouble);
      }
      reported = trouble;
    }
  }

  private String poll(Server consumer) {
    try {
      return trouble(consumer.get(subscription));
    } catch (CommandFailed e) {
      if (isStopped()) {
        return "";
      }
      if (e.exitCode() != ExitCode.UNAVAILABLE) {
        throw e;
      }
      return String.valueOf(e.getMessage());
    }
  }

  private String trouble(JsonNode status) {
    var state = status.path("state").asText();
    var error = status.path("reason").asText(status.at("/last_error/error").asText());
    if (state.equals("down") && !hasReceived) {
      throw refused(
          "the consumer cannot deliver to %s (%s); %s"
              .formatted(status.at("/webhook/url").asText(), error, SAME_MACHINE));
    }
    if (state.equals("paused")) {
      return "subscription %s is paused: %s".formatted(name, error);
    }
    return error.isEmpty() ? "" : "the consumer failed to deliver an event: " + error;
  }

  private boolean print(JsonNode message) {
    hasReceived = true;
    var from = message.path("source").asText();
    if (selected.map(from::equals).orElse(true)) {
      output.print(
          message, () -> List.of((showsSource ? from + "  " : "") + line(message.path("event"))));
    }
    if (output.isClosed()) {
      stopped.countDown();
      return false;
    }
    return true;
  }

  private static String line(JsonNode event) {
    return String.join(
        "  ",
        event.path("flow_id").asText(),
        event.path("seq").asText(),
        event.path("kind").asText(),
        Output.printable(event.path("payload")));
  }

  private synchronized void unsubscribe(Server consumer) {
    stopped.countDown();
    try {
      if (mayExist) {
        mayExist = false;
        consumer.delete(subscription);
      }
    } catch (CommandFailed e) {
      if (!e.isNotFound()) {
        output.warn(
            Hint.of("failed to delete the subscription; run ./inorder subscriptions delete ")
                + name);
        output.failLater(e.exitCode());
      }
    }
  }

  private boolean isStopped() {
    return stopped.getCount() == 0;
  }

  /** Receives webhooks on a free loopback port, and verifies them with a random secret. */
  static final class WebhookReceiver implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    private final String secret = WebhookSecrets.generate();
    private final List<SealingSecret> secrets = List.of(SealingSecret.parse(secret).orElseThrow());
    private final HttpServer server;
    private final Predicate<JsonNode> handler;

    /**
     * Starts to serve.
     *
     * @param handler gets each verified body, and returns whether to acknowledge it
     */
    WebhookReceiver(Predicate<JsonNode> handler) throws IOException {
      this.handler = handler;
      this.server =
          HttpServer.create(new InetSocketAddress(InetAddress.getAllByName(HOST)[0], 0), 0);
      server.setExecutor(Thread::startVirtualThread);
      server.createContext("/", this::receive);
      server.start();
    }

    String url() {
      return "http://" + HOST + ":" + server.getAddress().getPort() + "/";
    }

    String secret() {
      return secret;
    }

    private void receive(HttpExchange exchange) throws IOException {
      try (exchange) {
        // A longer body is truncated, and then fails verification.
        var body = exchange.getRequestBody().readNBytes(Limits.TYPED_BODY_BYTES);
        boolean isSigned =
            Seal.read(name -> Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)))
                .filter(seal -> seal.signs(Instant.now(), body, secrets))
                .isPresent();
        exchange.sendResponseHeaders(isSigned ? handle(body) : 401, -1);
      }
    }

    private int handle(byte[] body) throws IOException {
      return handler.test(ExactJson.MAPPER.readTree(body)) ? 204 : 503;
    }

    @Override
    public void close() {
      server.stop(0);
    }
  }
}
