package dev.inorder.launcher.command;

import static dev.inorder.launcher.command.ExactJson.MAPPER;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.Service;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One of the programs, as a command asks it. An answer that is none to the question ends the
 * command: {@link CommandFailed} says why.
 *
 * <p>It asks with the JDK's plain client: with {@code java.net.http} a command takes half as long
 * again.
 */
final class Server {
  private static final Duration LONGEST_CONNECT = Duration.ofSeconds(2);

  private static final Duration LONGEST_READ = Duration.ofSeconds(10);

  /** Longer than any program keeps a request waiting, or a stream silent. */
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(35);

  private final Service service;
  private final URI url;

  Server(Service service, URI url) {
    this.service = service;
    this.url = url;
  }

  /** What was answered, and that it was done. */
  record Answer(int status, JsonNode body) {}

  JsonNode get(Query query) {
    return requireDone(ask("GET", query, Optional.empty())).body();
  }

  /** The answer, or nothing where there is no such thing. */
  Optional<JsonNode> find(Query query) {
    var answer = ask("GET", query, Optional.empty());
    if (answer.status() == 404) {
      requireRightProgram();
      return Optional.empty();
    }
    return Optional.of(requireDone(answer).body());
  }

  /** Ends the command if another program answers here, which does not have the same list. */
  void requireRightProgram() {
    var list = new Query(service == Service.CONSUMER ? "/inbox" : "/outbox").with("limit", 1);
    var answer = ask("GET", list, Optional.empty());
    if (answer.status() == 401
        || answer.status() == 429
        || (answer.status() == 403 && !code(answer).isEmpty())) {
      requireDone(answer);
    }
    if (answer.status() < 500 && !answer.body().has("items")) {
      throw new CommandFailed(
          ExitCode.WRONG_USE,
          "%s is not an Inorder %s; set the address with --%s URL"
              .formatted(url, service.word(), service.word()));
    }
  }

  Answer post(Query query, JsonNode body) {
    return requireDone(ask("POST", query, Optional.of(body)));
  }

  JsonNode put(Query query, JsonNode body) {
    return requireDone(ask("PUT", query, Optional.of(body))).body();
  }

  JsonNode delete(Query query) {
    return requireDone(ask("DELETE", query, Optional.empty())).body();
  }

  URI url() {
    return url;
  }

  /** The first {@code limit} items of a list, all in memory. */
  List<JsonNode> list(Query query, int limit) {
    List<JsonNode> items = new ArrayList<>();
    pages(query, limit).forEach(page -> page.path("items").forEach(items::add));
    return items;
  }

  /** The pages that hold the first {@code limit} items of a list, each fetched on demand. */
  Iterable<JsonNode> pages(Query query, long limit) {
    return () -> new Pages(this, query, limit);
  }

  /**
   * An answer without an end, line by line.
   *
   * @throws IOException if it breaks off
   */
  BufferedReader follow(Query query, Map<String, String> headers) throws IOException {
    var connection = open("GET", query);
    connection.setReadTimeout(Math.toIntExact(LONGEST_WAIT.toMillis()));
    headers.forEach(connection::setRequestProperty);
    connect(connection);
    requireDone(answerWhereItFailed(connection));
    return new BufferedReader(new InputStreamReader(connection.getInputStream(), UTF_8));
  }

  private static Answer answerWhereItFailed(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    return status < 400 ? new Answer(status, MAPPER.nullNode()) : read(connection);
  }

  private Answer ask(String method, Query query, Optional<JsonNode> body) {
    try {
      var connection = open(method, query);
      if (body.isPresent()) {
        send(body.get(), connection);
      } else {
        connect(connection);
      }
      return read(connection);
    } catch (HttpRetryException e) {
      // The client says so in place of the answer where there was a body.
      throw unauthorized();
    } catch (IOException e) {
      throw silent(e);
    }
  }

  private CommandFailed unauthorized() {
    return new CommandFailed(
        ExitCode.REFUSED,
        "the %s requires a valid token; set the environment variable %s"
            .formatted(service.word(), Credentials.TOKEN));
  }

  private static void send(JsonNode body, HttpURLConnection connection) throws IOException {
    var bytes = ExactJson.compact(body).getBytes(UTF_8);
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setReadTimeout(Math.toIntExact(LONGEST_WAIT.toMillis()));
    connection.setDoOutput(true);
    // Without a copy of the body the client cannot repeat the request by itself.
    connection.setFixedLengthStreamingMode(bytes.length);
    connect(connection);
    connection.getOutputStream().write(bytes);
  }

  private HttpURLConnection open(String method, Query query) throws IOException {
    var connection = (HttpURLConnection) url.resolve(query.text()).toURL().openConnection();
    connection.setRequestMethod(method);
    connection.setConnectTimeout(Math.toIntExact(LONGEST_CONNECT.toMillis()));
    connection.setReadTimeout(Math.toIntExact(LONGEST_READ.toMillis()));
    connection.setInstanceFollowRedirects(false);
    Credentials.show(connection);
    return connection;
  }

  /** Nothing was sent if this fails. */
  private static void connect(HttpURLConnection connection) throws ConnectException {
    try {
      connection.connect();
    } catch (IOException e) {
      throw new ConnectException(e.getMessage());
    }
  }

  private static Answer read(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      var text = in == null ? "" : new String(in.readAllBytes(), UTF_8);
      return new Answer(status, json(text));
    }
  }

  private static JsonNode json(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      return MAPPER.getNodeFactory().textNode(text);
    }
  }

  private Answer requireDone(Answer answer) {
    if (200 <= answer.status() && answer.status() < 300) {
      return answer;
    }
    if (answer.status() == 401) {
      throw unauthorized();
    }
    if (answer.status() == 404) {
      requireRightProgram();
    }
    if (code(answer).isEmpty()) {
      throw new CommandFailed(
          ExitCode.UNAVAILABLE,
          "%s returned HTTP %d and does not look like an Inorder %s; set the address with --%s URL"
              .formatted(url, answer.status(), service.word(), service.word()));
    }
    var body = answer.body();
    var line = body.path("title").asText() + ": " + body.path("detail").asText();
    throw new CommandFailed(exitCode(answer.status()), line, Optional.of(body));
  }

  private static ExitCode exitCode(int status) {
    return switch (status) {
      case 400 -> ExitCode.WRONG_USE;
      case 408, 429 -> ExitCode.UNAVAILABLE;
      default -> status < 500 ? ExitCode.REFUSED : ExitCode.UNAVAILABLE;
    };
  }

  private static String code(Answer answer) {
    return answer.body().path("code").asText();
  }

  /** The failure to get an answer; its cause is a {@link ConnectException} if nothing was sent. */
  CommandFailed silent(IOException cause) {
    var line =
        cause instanceof SocketTimeoutException
            ? "connected to the %1$s at %2$s, but the request timed out; see its log"
            : "no response from the %1$s at %2$s (%3$s); start all services with ./inorder up,"
                + " or only this one with ./inorder up %1$s, or set the address with --%1$s URL";
    var failure =
        new CommandFailed(
            ExitCode.UNAVAILABLE, Hint.of(line).formatted(service.word(), url, cause.getMessage()));
    failure.initCause(cause);
    return failure;
  }
}
