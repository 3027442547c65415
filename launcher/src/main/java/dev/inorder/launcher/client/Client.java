package dev.inorder.launcher.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.kit.proxy.ForwardProxy;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URL;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends JSON requests to one service. It uses the JDK's plain client, because with {@code
 * java.net.http} a command takes half as long again.
 */
public final class Client {
  private static final int CONNECT_TIMEOUT_MS = 2_000;

  /** Longer than any service keeps a request waiting, or a stream silent. */
  private static final int WAIT_TIMEOUT_MS = 35_000;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  static {
    // Before its first connection, the JDK must be allowed to log in to a proxy for a tunnel.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  private final URI url;
  private final Optional<ForwardProxy> proxy;
  private final ObjectMapper mapper;
  private final Consumer<HttpURLConnection> configure;

  public Client(URI url) {
    this(url, Optional.empty(), MAPPER, ignored -> {});
  }

  /** A client that reads with this mapper, and lets the caller configure each connection. */
  public Client(
      URI url,
      Optional<ForwardProxy> proxy,
      ObjectMapper mapper,
      Consumer<HttpURLConnection> configure) {
    this.url = url;
    this.proxy = proxy;
    this.mapper = mapper;
    this.configure = configure;
  }

  public URI url() {
    return url;
  }

  /** A response. A body that is not JSON is a string node. */
  public record Reply(int status, JsonNode body) {
    /** Its result or its problem code; empty where it has none. */
    public String word() {
      return body.path("result").asText(body.path("code").asText());
    }

    /** The status and the word, such as {@code 201 committed}. */
    public String summary() {
      return status + " " + word();
    }
  }

  public Reply get(String path) {
    return send("GET", path, Optional.empty());
  }

  public Reply post(String path, String json) {
    return send("POST", path, Optional.of(json));
  }

  public Reply put(String path, String json) {
    return send("PUT", path, Optional.of(json));
  }

  /**
   * Sends a request and reads its response.
   *
   * @throws UncheckedIOException without a response; caused by a {@link ConnectException} if
   *     nothing was sent
   */
  public Reply send(String method, String path, Optional<String> json) {
    if (Thread.currentThread().isInterrupted()) {
      throw new IllegalStateException("interrupted while waiting for the response");
    }
    try {
      var connection = open(method, path);
      if (json.isPresent()) {
        write(json.get().getBytes(UTF_8), connection);
      } else {
        connect(connection);
      }
      return read(connection);
    } catch (HttpRetryException e) {
      // The JDK throws this when a request with a body is not authorized.
      return new Reply(e.responseCode() == 407 ? 407 : 401, mapper.missingNode());
    } catch (IOException e) {
      throw new UncheckedIOException("no response", e);
    }
  }

  /** Requests a stream, and leaves it to the caller to read the response. */
  public HttpURLConnection stream(String path, Map<String, String> headers) throws IOException {
    var connection = open("GET", path);
    connection.setReadTimeout(WAIT_TIMEOUT_MS);
    headers.forEach(connection::setRequestProperty);
    connect(connection);
    return connection;
  }

  /** Reads a whole response. */
  public Reply read(HttpURLConnection connection) throws IOException {
    int status = connection.getResponseCode();
    try (var in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
      var body = in == null ? new byte[0] : in.readAllBytes();
      // HttpURLConnection can return a truncated body as if it were whole.
      if (in != null && body.length < connection.getContentLengthLong()) {
        throw new EOFException("the connection closed before the end of the body");
      }
      return new Reply(status, json(new String(body, UTF_8)));
    }
  }

  private HttpURLConnection open(String method, String path) throws IOException {
    var prefix = url.getRawPath().replaceFirst("/+$", "");
    var target = url.resolve(prefix + path).toURL();
    var connection =
        proxy.isPresent()
            ? openThroughProxy(target, proxy.get())
            : (HttpURLConnection) target.openConnection();
    connection.setRequestMethod(method);
    connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
    connection.setReadTimeout(WAIT_TIMEOUT_MS);
    connection.setInstanceFollowRedirects(false);
    configure.accept(connection);
    return connection;
  }

  private static void write(byte[] body, HttpURLConnection connection) throws IOException {
    connection.setRequestProperty("Content-Type", "application/json");
    connection.setReadTimeout(WAIT_TIMEOUT_MS);
    connection.setDoOutput(true);
    // Without a copy of the body the client cannot repeat a POST by itself. It must be able to
    // repeat a PUT, before which it does not check that a kept connection is still open.
    if (connection.getRequestMethod().equals("POST")) {
      connection.setFixedLengthStreamingMode(body.length);
    }
    connect(connection);
    connection.getOutputStream().write(body);
  }

  /** Nothing was sent if this fails. */
  private static void connect(HttpURLConnection connection) throws ConnectException {
    try {
      connection.connect();
    } catch (IOException e) {
      throw new ConnectException(e.getMessage());
    }
  }

  private JsonNode json(String text) {
    try {
      return mapper.readTree(text);
    } catch (JsonProcessingException e) {
      return mapper.getNodeFactory().textNode(text);
    }
  }

  private static HttpURLConnection openThroughProxy(URL url, ForwardProxy proxy)
      throws IOException {
    var connection = (HttpURLConnection) url.openConnection(proxy.address());
    if (url.getProtocol().equals("https")) {
      proxy.login().map(TunnelLogin::new).ifPresent(connection::setAuthenticator);
    } else {
      proxy
          .authorization()
          .ifPresent(value -> connection.setRequestProperty("Proxy-Authorization", value));
    }
    return connection;
  }

  /** Responds once, because the JDK would repeat a wrong password until the account is locked. */
  private static final class TunnelLogin extends Authenticator {
    private final ForwardProxy.Login login;
    private boolean isUsed;

    TunnelLogin(ForwardProxy.Login login) {
      this.login = login;
    }

    @Override
    protected @Nullable PasswordAuthentication getPasswordAuthentication() {
      if (isUsed || getRequestorType() != RequestorType.PROXY) {
        return null;
      }
      isUsed = true;
      return new PasswordAuthentication(login.user(), login.password().toCharArray());
    }
  }
}
