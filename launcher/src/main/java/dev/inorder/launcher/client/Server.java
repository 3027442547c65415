package dev.inorder.launcher.client;

import static dev.inorder.launcher.terminal.CommandFailed.refused;
import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.http.Tokens;
import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Version;
import dev.inorder.launcher.client.Client.Reply;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.ExitCode;
import dev.inorder.launcher.terminal.Hint;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import javax.net.ssl.HttpsURLConnection;

/**
 * One of the programs, as a command asks it. An answer that is none to the question ends the
 * command: {@link CommandFailed} says why.
 */
public final class Server {
  static final Duration READ_TIMEOUT = Duration.ofSeconds(10);
  static final String TOKEN = "INORDER_TOKEN";

  private final Service service;
  private final Optional<ForwardProxy> proxy;
  private final List<Client> clients;
  private volatile boolean isVersionChecked;

  /** The next credentials are tried where those before lack a route's role. */
  Server(Service service, URI url, List<Settings> credentials, Duration readTimeout) {
    this.service = service;
    this.proxy = Proxies.select(credentials.getFirst(), url);
    this.clients =
        credentials.stream()
            .map(each ->
                new Client(
                    url,
                    proxy,
                    ExactJson.MAPPER,
                    connection -> configure(connection, each, readTimeout)))
            .toList();
  }

  /**
   * Sets what a command shows to the programs, and whom it believes that they are the right ones.
   * Both are variables, since everybody on a machine can read the options of a command.
   */
  private static void configure(
      HttpURLConnection connection, Settings settings, Duration readTimeout) {
    connection.setReadTimeout(Math.toIntExact(readTimeout.toMillis()));
    settings
        .secret(TOKEN, Tokens.ONE, Tokens::token)
        .ifPresent(
            token -> connection.setRequestProperty("Authorization", "Bearer " + token.get()));
    if (connection instanceof HttpsURLConnection withTls) {
      settings
          .authorities("INORDER_TLS_AUTHORITIES")
          .ifPresent(known -> withTls.setSSLSocketFactory(known.sockets()));
    }
  }

  public JsonNode get(Query query) {
    return requireDone(ask("GET", query, Optional.empty())).body();
  }

  /** The answer, or nothing where there is no such thing. */
  public Optional<JsonNode> find(Query query) {
    var answer = ask("GET", query, Optional.empty());
    if (answer.status() == 404) {
      requireRightService();
      return Optional.empty();
    }
    return Optional.of(requireDone(answer).body());
  }

  /** Ends the command if another program answers here, which does not have the same list. */
  public void requireRightService() {
    boolean isConsumer = service == Service.CONSUMER;
    var list = isConsumer ? new Query("/sources") : new Query("/outbox").with("limit", 1);
    var answer = ask("GET", list, Optional.empty());
    if (answer.status() == 401
        || answer.status() == 429
        || isFromProxy(answer)
        || (answer.status() == 403 && !code(answer).isEmpty())) {
      requireDone(answer);
    }
    if (answer.status() < 500 && !answer.body().has(isConsumer ? "sources" : "items")) {
      throw wrongUse(
          "%s is not an Inorder %s; set the address with --%s URL"
              .formatted(url(), service.word(), service.word()));
    }
  }

  public Reply post(Query query, JsonNode body) {
    return requireDone(ask("POST", query, Optional.of(body)));
  }

  public JsonNode put(Query query, JsonNode body) {
    return requireDone(ask("PUT", query, Optional.of(body))).body();
  }

  public JsonNode delete(Query query) {
    return requireDone(ask("DELETE", query, Optional.empty())).body();
  }

  public JsonNode delete(Query query, JsonNode body) {
    return requireDone(ask("DELETE", query, Optional.of(body))).body();
  }

  public URI url() {
    return clients.getFirst().url();
  }

  /** The first {@code limit} items of a list, all in memory. */
  public List<JsonNode> list(Query query, int limit) {
    List<JsonNode> items = new ArrayList<>();
    pages(query, limit).forEach(page -> page.path("items").forEach(items::add));
    return items;
  }

  /** All items of a list. A page is fetched when its first item is needed. */
  public Iterable<JsonNode> items(Query query) {
    return () ->
        StreamSupport.stream(pages(query, Long.MAX_VALUE).spliterator(), false)
            .flatMap(page -> page.path("items").valueStream())
            .iterator();
  }

  /** The pages that hold the first {@code limit} items of a list, each fetched on demand. */
  public Iterable<JsonNode> pages(Query query, long limit) {
    return () -> new Pages(query, limit);
  }

  /**
   * An answer without an end, line by line.
   *
   * @throws IOException if it breaks off
   */
  public BufferedReader follow(Query query, Map<String, String> headers) throws IOException {
    requireSupportedVersion();
    var client = clients.getFirst();
    var connection = client.stream(query.text(), headers);
    if (connection.getResponseCode() / 100 != 2) {
      requireDone(client.read(connection));
    }
    return new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
  }

  private Reply ask(String method, Query query, Optional<JsonNode> body) {
    requireSupportedVersion();
    return send(method, query, body);
  }

  /**
   * Refuses a service whose responses a command would misread. A gateway need not expose the health
   * route, so only the service's own response counts.
   */
  private void requireSupportedVersion() {
    if (isVersionChecked) {
      return;
    }
    var health = send("GET", new Query("/health/live"), Optional.empty()).body();
    if (health.path("status").asText().equals("live") && !health.has("version")) {
      throw refused(Version.tooOld("the %s at %s".formatted(service.word(), url())));
    }
    isVersionChecked = true;
  }

  private Reply send(String method, Query query, Optional<JsonNode> body) {
    try {
      var text = body.map(ExactJson::compact);
      var reply = clients.getFirst().send(method, query.text(), text);
      for (int i = 1; i < clients.size() && code(reply).equals("forbidden"); i++) {
        reply = clients.get(i).send(method, query.text(), text);
      }
      return reply;
    } catch (UncheckedIOException e) {
      throw silent(requireNonNull(e.getCause()));
    }
  }

  private Reply requireDone(Reply answer) {
    if (200 <= answer.status() && answer.status() < 300) {
      return answer;
    }
    if (isFromProxy(answer)) {
      throw unreachable(proxy.orElseThrow().refusal(answer.status()));
    }
    if (answer.status() == 401) {
      throw refused(
          "the %s requires a valid token; set the environment variable %s"
              .formatted(service.word(), TOKEN));
    }
    if (answer.status() == 404) {
      requireRightService();
    }
    if (code(answer).isEmpty()) {
      throw new CommandFailed(
          ExitCode.UNAVAILABLE,
          "%s returned HTTP %d and does not look like an Inorder %s; set the address with --%s URL"
              .formatted(url(), answer.status(), service.word(), service.word()));
    }
    var body = answer.body();
    var line = body.path("title").asText() + ": " + body.path("detail").asText();
    throw new CommandFailed(exitCode(answer.status()), line, Optional.of(body));
  }

  private boolean isFromProxy(Reply answer) {
    return proxy.isPresent()
        && url().getScheme().equals("http")
        && ForwardProxy.isOwnStatus(answer.status())
        && code(answer).isEmpty();
  }

  private CommandFailed unreachable(String cause) {
    return new CommandFailed(
        ExitCode.UNAVAILABLE,
        "cannot reach the %s at %s: %s; to connect directly, add its host to NO_PROXY"
            .formatted(service.word(), url(), cause));
  }

  private static ExitCode exitCode(int status) {
    return switch (status) {
      case 400 -> ExitCode.WRONG_USE;
      case 408, 429 -> ExitCode.UNAVAILABLE;
      default -> status < 500 ? ExitCode.REFUSED : ExitCode.UNAVAILABLE;
    };
  }

  private static String code(Reply answer) {
    return answer.body().path("code").asText();
  }

  /** The failure to get an answer; its cause is a {@link ConnectException} if nothing was sent. */
  public CommandFailed silent(IOException cause) {
    var line =
        cause instanceof SocketTimeoutException
            ? "connected to the %1$s at %2$s, but the request timed out; see its log"
            : "no response from the %1$s at %2$s (%3$s); start all services with ./inorder up,"
                + " or only this one with ./inorder up %1$s, or set the address with --%1$s URL";
    var failure =
        proxy
            .filter(ignored -> cause instanceof ConnectException)
            .map(via -> unreachable("through %s: %s".formatted(via, cause.getMessage())))
            .orElseGet(() ->
                new CommandFailed(
                    ExitCode.UNAVAILABLE,
                    Hint.of(line).formatted(service.word(), url(), cause.getMessage())));
    failure.initCause(cause);
    return failure;
  }

  /** Pages through a list. Pages are also limited in bytes, so a short one need not be the last. */
  private final class Pages implements Iterator<JsonNode> {
    private static final int LARGEST_PAGE = 500;

    private final Query query;
    private long remaining;
    private Optional<String> cursor = Optional.empty();

    Pages(Query query, long limit) {
      this.query = query;
      this.remaining = limit;
    }

    @Override
    public boolean hasNext() {
      return remaining > 0;
    }

    @Override
    public JsonNode next() {
      var page = get(query.with("limit", Math.min(LARGEST_PAGE, remaining)).with("cursor", cursor));
      cursor = Optional.ofNullable(page.path("next_cursor").textValue());
      remaining = cursor.isPresent() ? remaining - page.path("items").size() : 0;
      return page;
    }
  }
}
