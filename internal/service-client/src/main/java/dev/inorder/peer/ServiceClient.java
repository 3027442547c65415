package dev.inorder.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.Json;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.StrictJson;
import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.Version;
import dev.inorder.kit.text.Secrets;
import dev.inorder.kit.tls.Authorities;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;
import okhttp3.ResponseBody;
import okio.Buffer;
import okio.BufferedSink;
import okio.ForwardingSource;
import okio.Okio;
import org.jspecify.annotations.Nullable;

/**
 * A client for one service. Each post is sent once: what OkHttp would repeat or redirect by itself
 * is switched off, since only the caller knows what may be repeated.
 */
public final class ServiceClient implements AutoCloseable {
  private static final Duration CONNECT = Duration.ofSeconds(2);
  private static final int LARGEST_ANSWER = 32 * 1024 * 1024;
  private static final Set<String> JSON_TYPES =
      Set.of("application/json", "application/problem+json");

  /** What a header may hold. */
  private static final Pattern VISIBLE = Pattern.compile("[ -~]*");

  private static final MediaType JSON = MediaType.get("application/json");

  /** Shorter than the services keep an idle connection, so that a dead one is seldom met. */
  private static final ConnectionPool CONNECTIONS = new ConnectionPool(8, 15, TimeUnit.SECONDS);

  /** Without TLS: for that it would read every root certificate of the JVM at each start. */
  private static final OkHttpClient CLIENT =
      new OkHttpClient.Builder()
          .connectionPool(CONNECTIONS)
          .socketFactory(new NoDelaySockets())
          .protocols(List.of(Protocol.HTTP_1_1))
          .connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
          .followRedirects(false)
          .followSslRedirects(false)
          .retryOnConnectionFailure(false)
          .connectTimeout(CONNECT)
          .readTimeout(Duration.ZERO)
          .writeTimeout(Duration.ZERO)
          .build();

  private final String base;
  private final OkHttpClient client;
  private final Optional<ProxyRoute> route;
  private final Supplier<Optional<String>> authorization;
  private final Set<Call> underWay;
  private final AtomicBoolean closed;

  public ServiceClient(Contact contact) {
    var url = HttpUrl.get(contact.url().toString());
    this.base = url.toString().replaceFirst("/*$", "/");
    var direct = url.isHttps() ? withTls(contact.authorities()) : CLIENT;
    this.route = contact.proxy().map(ProxyRoute::new);
    this.client = route.map(via -> via.configure(direct.newBuilder()).build()).orElse(direct);
    this.authorization = () -> contact.token().map(token -> "Bearer " + token.get());
    this.underWay = ConcurrentHashMap.newKeySet();
    this.closed = new AtomicBoolean();
  }

  private ServiceClient(ServiceClient same, Optional<String> authorization) {
    this.base = same.base;
    this.client = same.client;
    this.route = same.route;
    this.authorization = () -> authorization;
    this.underWay = same.underWay;
    this.closed = same.closed;
  }

  /** The same side, asked with what somebody has shown, and not with the token of the contact. */
  public ServiceClient as(Optional<String> authorization) {
    return new ServiceClient(this, authorization.filter(shown -> VISIBLE.matcher(shown).matches()));
  }

  /**
   * Posts JSON and reads the answer to its end.
   *
   * @throws PeerFailed if none came in time
   */
  public Reply post(String path, String json, Duration longest) {
    return post(path, json, Map.of(), longest);
  }

  /** The same with more headers. */
  public Reply post(String path, String json, Map<String, String> headers, Duration longest) {
    var body = new OneShot(json.getBytes(UTF_8));
    var request = new Request.Builder().url(base + path).post(body);
    headers.forEach(request::header);
    return send(request, longest);
  }

  /**
   * Posts JSON over a link that may be slow. The call goes on for as long as bytes move, up to ten
   * minutes.
   *
   * @throws PeerFailed if nothing was sent or received for so long, or the response merely drips
   */
  public Reply postWhileMoving(String path, String json, Duration silence) {
    var request = new Request.Builder().url(base + path).post(new OneShot(json.getBytes(UTF_8)));
    var moving =
        client
            .newBuilder()
            .readTimeout(silence)
            .writeTimeout(silence)
            .addInterceptor(new MinimumRate(silence))
            .build();
    return send(moving.newCall(identified(request)), Duration.ofMinutes(10));
  }

  /**
   * Sends JSON by any method and reads the answer to its end.
   *
   * @throws PeerFailed if none came in time
   */
  public Reply send(String method, String path, byte[] json, Duration longest) {
    var request = new Request.Builder().url(base + path).method(method, new OneShot(json));
    return send(request, longest);
  }

  /**
   * Asks, and reads the answer to its end.
   *
   * @throws PeerFailed if none came in time
   */
  public Reply get(String pathAndQuery, Duration longest) {
    return get(pathAndQuery, Map.of(), longest);
  }

  /** The same with more headers. */
  public Reply get(String pathAndQuery, Map<String, String> headers, Duration longest) {
    var request = new Request.Builder().url(base + pathAndQuery);
    headers.forEach(request::header);
    return send(request, longest);
  }

  /**
   * Checks that the service is reachable and does not report a failure. A proxy need not expose the
   * route, so a 403 or 404 proves nothing.
   *
   * @throws PeerFailed with the cause
   */
  public void probe() {
    // A stale pooled connection is no outage, and this request is safe to repeat.
    var retrying = client.newBuilder().retryOnConnectionFailure(true).build();
    var url = base + "health/ready";
    var reply = send(retrying.newCall(new Request.Builder().url(url).build()), CONNECT);
    if (Set.of(400, 502, 503, 504).contains(reply.status())) {
      throw reply.failed("from " + url);
    }
  }

  public boolean isClosed() {
    return closed.get();
  }

  /** Ends the requests that are under way; from now on none is answered. */
  @Override
  public void close() {
    closed.set(true);
    underWay.forEach(Call::cancel);
  }

  private static OkHttpClient withTls(Optional<Authorities> authorities) {
    var client = CLIENT.newBuilder().connectionSpecs(List.of(ConnectionSpec.MODERN_TLS));
    authorities.ifPresent(known -> client.sslSocketFactory(known.sockets(), known.trust()));
    return client.build();
  }

  private Reply send(Request.Builder request, Duration longest) {
    return send(client.newCall(identified(request)), longest);
  }

  private Request identified(Request.Builder request) {
    authorization.get().ifPresent(shown -> request.header("Authorization", shown));
    return request.header(Version.HEADER, Version.CURRENT).build();
  }

  private Reply send(Call call, Duration longest) {
    call.timeout().timeout(longest.toNanos(), TimeUnit.NANOSECONDS);
    underWay.add(call);
    if (closed.get()) {
      call.cancel();
    }
    try (var response = call.execute()) {
      return reply(response);
    } catch (EOFException e) {
      throw noAnswer(call, "the connection closed in the middle of the response");
    } catch (IOException e) {
      throw noAnswer(call, e.getMessage());
    } finally {
      underWay.remove(call);
    }
  }

  private PeerFailed noAnswer(Call call, @Nullable String why) {
    var cause = route.map(via -> via.explain(String.valueOf(why))).orElse(String.valueOf(why));
    return new PeerFailed(
        "no response from " + call.request().url() + ": " + secrets(call.request()).hide(cause));
  }

  private Secrets secrets(Request request) {
    var tokens =
        request.headers("Authorization").stream().map(value -> value.replaceFirst("^\\w+ ", ""));
    var logins = route.stream().flatMap(via -> via.proxy().secrets().stream());
    return new Secrets(Stream.concat(tokens, logins).toList());
  }

  private Reply reply(Response response) throws IOException {
    var refusing = route.filter(via -> via.hasSent(response));
    if (refusing.isPresent()) {
      throw new PeerFailed(refusing.get().proxy().refusal(response.code()));
    }
    var body = response.peekBody(LARGEST_ANSWER).bytes();
    var type = Optional.ofNullable(response.header("Content-Type")).orElse("");
    boolean saysJson = JSON_TYPES.contains(type.split(";", 2)[0].strip());
    Optional<Json> json =
        saysJson && StrictJson.read(body) instanceof StrictJson.Reading.Read(var value)
            ? Optional.of(value)
            : Optional.empty();
    var text = new String(body, UTF_8);
    // The services' own errors are JSON.
    var proxy =
        route.filter(via -> json.isEmpty() && via.mayHaveSent(response)).map(ProxyRoute::proxy);
    var secrets =
        response.isSuccessful() && json.isPresent() ? Secrets.NONE : secrets(response.request());
    return new Reply(response.code(), type, retryAfter(response), text, json, proxy, secrets);
  }

  private static Optional<Duration> retryAfter(Response response) {
    return Optional.ofNullable(response.header("Retry-After"))
        .filter(value -> value.matches("[0-9]{1,5}"))
        .map(value -> Duration.ofSeconds(Long.parseLong(value)));
  }

  /** A body that OkHttp must not send a second time. */
  private static final class OneShot extends RequestBody {
    private final byte[] bytes;

    OneShot(byte[] json) {
      this.bytes = json;
    }

    @Override
    public MediaType contentType() {
      return JSON;
    }

    @Override
    public long contentLength() {
      return bytes.length;
    }

    @Override
    public boolean isOneShot() {
      return true;
    }

    @Override
    public void writeTo(BufferedSink sink) throws IOException {
      sink.write(bytes);
    }
  }

  /** Ends a response whose body drips: it has a grace period, and gains time with each byte. */
  record MinimumRate(Duration grace) implements Interceptor {
    private static final int BYTES_PER_SECOND = 500;

    @Override
    public Response intercept(Chain chain) throws IOException {
      var response = chain.proceed(chain.request());
      var body = response.body();
      var source =
          new ForwardingSource(body.source()) {
            private long deadline = System.nanoTime() + grace.toNanos();

            @Override
            public long read(Buffer sink, long limit) throws IOException {
              long read = super.read(sink, limit);
              deadline += Duration.ofSeconds(read).toNanos() / BYTES_PER_SECOND;
              if (read > 0 && System.nanoTime() - deadline > 0) {
                throw new SocketTimeoutException(
                    "fewer than " + BYTES_PER_SECOND + " bytes arrive per second");
              }
              return read;
            }
          };
      return response
          .newBuilder()
          .body(ResponseBody.create(Okio.buffer(source), body.contentType(), body.contentLength()))
          .build();
    }
  }

  /**
   * Where a side is, and what its client shows it.
   *
   * @param token the one that counts at each moment, if it wants any
   * @param authorities the certificate authorities for an https URL; otherwise those that the JVM
   *     knows
   * @param secret what deliveries are sealed with, if it wants them to be
   * @param proxy through which requests go, if any
   */
  public record Contact(
      URI url,
      Optional<Supplier<String>> token,
      Optional<Authorities> authorities,
      Optional<Supplier<SealingSecret>> secret,
      Optional<ForwardProxy> proxy) {

    /** A service that is reached directly. */
    public Contact(
        URI url,
        Optional<Supplier<String>> token,
        Optional<Authorities> authorities,
        Optional<Supplier<SealingSecret>> secret) {
      this(url, token, authorities, secret, Optional.empty());
    }

    /** The same service, by the proxy that is set for its URL. */
    public Contact through(Proxies proxies) {
      return new Contact(url, token, authorities, secret, proxies.select(url));
    }

    /** The same side, to which no token is shown. */
    public Contact withoutToken() {
      return new Contact(url, Optional.empty(), authorities, secret, proxy);
    }
  }

  /**
   * Sockets that send at once. Otherwise a body of more than one segment waits for the delayed
   * acknowledgement of its first, 40 ms each time.
   */
  public static final class NoDelaySockets extends SocketFactory {

    @Override
    public Socket createSocket() throws IOException {
      var socket = new Socket();
      socket.setTcpNoDelay(true);
      return socket;
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      throw new UnsupportedOperationException("OkHttp connects its sockets itself");
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException("OkHttp connects its sockets itself");
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
      throw new UnsupportedOperationException("OkHttp connects its sockets itself");
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
      throw new UnsupportedOperationException("OkHttp connects its sockets itself");
    }
  }
}
