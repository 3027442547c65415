package dev.inorder.consumer.subscription.webhook;

import static dev.inorder.consumer.subscription.webhook.RawReceiver.ERROR;
import static dev.inorder.consumer.subscription.webhook.RawReceiver.OK;
import static dev.inorder.consumer.subscription.webhook.RawReceiver.write;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.sender.RateLimit;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Message;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Via;
import dev.inorder.fixtures.MockProxy;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.Settings;
import dev.inorder.peer.ProxyRoute;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ServerSocketFactory;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The client against raw sockets, with and without TLS. */
@SuppressWarnings("NullAway.Init")
@Tag("proof")
class WebhookClientTest {
  private static SSLContext tls;
  private static X509TrustManager trust;

  private final RateLimit limit = new RateLimit(System.nanoTime());
  private final Map<String, String> headers = new HashMap<>();
  private final AtomicInteger doubts = new AtomicInteger();
  private Duration timeout = Duration.ofMinutes(1);
  private RawReceiver receiver;
  private WebhookClient client;

  enum Scheme {
    HTTP,
    HTTPS
  }

  @BeforeAll
  static void makeCertificate(@TempDir Path folder) throws Exception {
    var file = folder.resolve("receiver.p12");
    var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
    var options =
        "-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1,dns:hooks.test -storepass changeit";
    command.addAll(List.of(options.split(" ")));
    command.addAll(List.of("-keystore", file.toString()));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    var store = KeyStore.getInstance(file.toFile(), "changeit".toCharArray());
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, "changeit".toCharArray());
    var trusted = TrustManagerFactory.getInstance("PKIX");
    trusted.init(store);
    trust = (X509TrustManager) trusted.getTrustManagers()[0];
    tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    receiver.close();
  }

  /** A semicolon ends a line, and the connection stays open. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          204 No Content;Content-Length: 2;;                      |
          204 No Content;Content-Length: 2;;ok                    |
          204 No Content;Transfer-Encoding: chunked;;             |
          205 Reset;Content-Length: 2;;ok                         |
          200;Content-Length: 100;;short                          |
          200 OK;Content-Length: -5;;                             |
          200 OK;Content-Length: abc;;                            |
          200 OK;Content-Length: 99999999999999999999;;           |
          200 OK;Content-Length: 1;Content-Length: 2;;o           |
          200 OK;Transfer-Encoding: chunked;;zz;                  |
          200 OK;Content-Encoding: gzip;Content-Length: 2;;no     |
          200 OK;no colon;: é;Content-Type: /;Content-Length: 0;; |
          100 Continue;;HTTP/1.1 103 Hints;;HTTP/1.1 299 X;;      |
          101 Switching;Connection: upgrade;Upgrade: x;;          | status 101
          304 Not Modified;;                                      | status 304
          302 Found;Location: /other;Content-Length: 0;;          | status 302 (redirects are not followed)
          308 Moved;Location: ::;Content-Length: 0;;              | status 308 (redirects are not followed)
          401 No;WWW-Authenticate: "";Content-Length: 2;;no       | status 401: no
          407 No;Content-Length: 2;;no                            | status 407: no
          408 No;Content-Length: 0;;                              | status 408
          410 No;Content-Length: -5;;                             | status 410
          421 No;Content-Length: 0;;                              | status 421
          500 No;Content-Encoding: gzip;Content-Length: 2;;no     | status 500
          500 No;Transfer-Encoding: chunked;;2;no;zz;             | status 500: no
          503 No;Retry-After: 0;Content-Length: 0;;               | status 503
          999 No;Content-Length: 0;;                              | status 999
          -20 No;;                                                | no response: malformed HTTP
          """)
  void statusDecidesAfterOneRequest(String response, @Nullable String error) throws IOException {
    start(
        Scheme.HTTP,
        (ignored, socket) -> write(socket, "HTTP/1.1 " + response.replace(";", "\r\n")));

    var result = send();

    assertThat(result.error()).isEqualTo(Objects.toString(error, ""));
    assertThat(result.result())
        .isEqualTo(
            error == null ? Result.SUCCESS : error.contains("410") ? Result.GONE : Result.FAILURE);
    assertThat(receiver.requests).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          503 | 7                                         | 7
          429 | 1.5                                       | 2
          503 | 2147483648                                | 3600
          408 | 99999999999999999999999999                | 3600
          503 | Fri, 31 Dec 9999 23:59:59 GMT             | 3600
          503 | Thu, 01 Jan 1970 00:00:00 GMT             | 0
          503 | -1                                        | 0
          503 | soon                                      | 0
          """)
  void anyRetryAfterIsClampedOrIgnored(int status, String value, int seconds) throws IOException {
    var response =
        "HTTP/1.1 %d No\r\nRetry-After: %s\r\nContent-Length: 0\r\n\r\n".formatted(status, value);
    start(Scheme.HTTP, (ignored, socket) -> write(socket, response));

    assertThat(send())
        .isEqualTo(new Response(Result.FAILURE, "status " + status, Duration.ofSeconds(seconds)));
  }

  @ParameterizedTest
  @EnumSource
  void endlessResponseIsCutOffLongBeforeTheTimeout(Scheme scheme) throws IOException {
    start(
        scheme,
        (ignored, socket) -> {
          write(socket, "HTTP/1.1 500 No\r\nTransfer-Encoding: chunked\r\n\r\n1;");
          // More than the buffers of both sockets hold.
          for (int megabytes = 0; megabytes < 32; megabytes++) {
            write(socket, "x".repeat(1 << 20));
          }
          write(socket, "\r\n!\r\n0\r\n\r\n");
        });

    assertThat(send().error()).isEqualTo("status 500");
  }

  @ParameterizedTest
  @EnumSource
  void wellBehavedReceiverKeepsItsConnection(Scheme scheme) throws IOException {
    var responses =
        List.of(
            OK,
            ERROR,
            "HTTP/1.1 204 No Content\r\n\r\n",
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
            "HTTP/1.1 500 No\r\nContent-Length: 300\r\n\r\n" + "x".repeat(300),
            OK);
    start(scheme, (number, socket) -> write(socket, responses.get(number - 1)));

    assertThat(responses.stream().map(ignored -> send().summary()))
        .containsExactly("", "status 500", "", "", "status 500", "");
    assertThat(receiver.connections).hasSize(1);
    client.close();
    assertThat(doubts).hasValue(0);
  }

  static Stream<Arguments> firstResponses() {
    var noContent = "HTTP/1.1 204 No Content\r\n";
    return Stream.of(Scheme.values())
        .flatMap(scheme ->
            Stream.of(
                    List.of(OK + OK),
                    List.of(OK, OK),
                    List.of(noContent + "\r\n" + OK),
                    List.of(noContent + "Content-Length: " + OK.length() + "\r\n\r\n", OK),
                    List.of("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok" + OK))
                .map(parts -> Arguments.of(scheme, parts)));
  }

  @ParameterizedTest
  @MethodSource("firstResponses")
  void strayResponseDoesNotAcknowledgeTheNextRequest(Scheme scheme, List<String> parts)
      throws Exception {
    var written = new CountDownLatch(1);
    start(
        scheme,
        (number, socket) -> {
          try {
            for (var part : number == 1 ? parts : List.of(ERROR)) {
              write(socket, part);
              Thread.sleep(20);
            }
          } finally {
            written.countDown();
          }
        });

    assertThat(send()).isEqualTo(Response.SUCCESS);
    written.await();
    assertThat(send().error()).isEqualTo("status 500");
    assertThat(receiver.requests).hasSize(2);
  }

  @Test
  void connectionIsWatchedForStrayBytesBeforeItsFirstReuse() throws IOException {
    List<Long> times = new CopyOnWriteArrayList<>();
    start(
        Scheme.HTTP,
        (ignored, socket) -> {
          times.add(System.nanoTime());
          write(socket, OK);
        });

    assertThat(List.of(send(), send())).containsOnly(Response.SUCCESS);

    assertThat(Duration.ofNanos(times.getLast() - times.getFirst()))
        .isGreaterThan(Duration.ofMillis(200));
  }

  @ParameterizedTest
  @EnumSource
  void strayResponseOnAnIdleConnectionEndsAllReuse(Scheme scheme) throws IOException {
    start(scheme, (number, socket) -> write(socket, number <= 2 ? OK : ERROR));
    send();
    send();

    write(receiver.connections.getFirst(), OK);

    assertThat(List.of(send(), send(), send()))
        .extracting(Response::error)
        .containsOnly("status 500");
    assertThat(receiver.connections).hasSize(4);
    assertThat(doubts).hasValue(1);
  }

  @ParameterizedTest
  @EnumSource
  void twoResponsesOnAReusedConnectionAreBothDistrusted(Scheme scheme) throws IOException {
    start(scheme, (number, socket) -> write(socket, number == 1 ? OK : OK + ERROR));
    send();

    assertThat(send()).isEqualTo(Response.RESEND);
  }

  @Test
  void idleTimeoutOfTheReceiverCostsOnlyThatConnection() throws IOException {
    start(Scheme.HTTP, (ignored, socket) -> write(socket, OK));
    send();

    write(receiver.connections.getFirst(), "HTTP/1.1 408 Request Timeout\r\n\r\n");

    assertThat(List.of(send(), send(), send())).containsOnly(Response.SUCCESS);
    assertThat(receiver.connections).hasSize(3);
  }

  @ParameterizedTest
  @EnumSource
  void closedConnectionWastesNoTurnOfARateLimit(Scheme scheme) throws IOException {
    limit.set(OptionalDouble.of(1_000));
    start(scheme, (ignored, socket) -> write(socket, OK));
    send();
    send();

    receiver.connections.getFirst().shutdownOutput();

    assertThat(send()).isEqualTo(Response.SUCCESS);
    assertThat(receiver.requests).hasSize(3);
  }

  @Test
  void waitForTheRateLimitDoesNotCountTowardsTheTimeout() throws IOException {
    timeout = Duration.ofSeconds(1);
    start(Scheme.HTTP, (ignored, socket) -> write(socket, OK));
    limit.set(OptionalDouble.of(0.8));
    limit.reserveWrite(System.nanoTime());

    assertThat(send()).isEqualTo(Response.SUCCESS);
  }

  @Test
  void requestThatKillsItsConnectionFailsOnlyOnANewOne() throws IOException {
    start(
        Scheme.HTTP,
        (number, socket) -> {
          if (number > 1) {
            socket.close();
          }
          write(socket, OK);
        });
    send();

    assertThat(send()).isEqualTo(Response.RESEND);
    assertThat(receiver.requests).hasSize(2);
    assertThat(send(Via.NEW_CONNECTION).error()).startsWith("no response: ");
  }

  @Test
  void headersAreSentAsGivenAndHiddenInErrors() throws IOException {
    var token = "t0ken".repeat(60);
    headers.put("Authorization", "Bearer " + token);
    headers.put("Cache-Control", "only-if-cached");
    headers.put("user-agent", "mine");
    var body = "bad token " + token + " is refused";
    var response = "HTTP/1.1 401 No\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    start(Scheme.HTTP, (ignored, socket) -> write(socket, response));

    assertThat(send().error()).isEqualTo("status 401: bad token ***");
    assertThat(receiver.requests.getFirst())
        .contains(
            "Authorization: Bearer " + token, "Cache-Control: only-if-cached", "user-agent: mine")
        .doesNotContain("User-Agent: inorder");
  }

  @ParameterizedTest
  @ValueSource(strings = {"HTTP/1.0 200 OK", "HTTP/1.1 200 OK\r\nConnection: Upgrade, close"})
  void connectionThatTheReceiverEndsIsNotReused(String head) throws IOException {
    var last = head + "\r\nContent-Length: 0\r\n\r\n";
    start(
        Scheme.HTTP,
        (number, socket) -> write(socket, number == 1 ? last + last : RawReceiver.ERROR));

    assertThat(send()).isEqualTo(Response.SUCCESS);
    assertThat(send().error()).isEqualTo("status 500");
    assertThat(receiver.connections).hasSize(2);
  }

  @Test
  void partsOfAHeaderAndTheirJsonFormAreHidden() throws IOException {
    headers.putAll(Map.of("Cookie", "sid=s3cr3tvalue", "X-Key", "ab/cdefgh"));
    var response = "HTTP/1.1 401 No\r\nContent-Length: 23\r\n\r\ns3cr3tvalue, ab\\/cdefgh";
    start(Scheme.HTTP, (ignored, socket) -> write(socket, response));

    assertThat(send().error()).isEqualTo("status 401: ***, ***");
  }

  @Test
  void tunnelIsReusedAndNeverCarriesTheProxysLogin() throws IOException {
    var challenge = "HTTP/1.1 407 No\r\nContent-Length: 0\r\n\r\n";
    start(Scheme.HTTPS, (number, socket) -> write(socket, number == 1 ? OK : challenge));
    try (var proxy = new MockProxy(receiver.port())) {
      connect("https://hooks.test/in?key=1234", Map.of("HTTPS_PROXY", proxy.url()));

      assertThat(send()).isEqualTo(Response.SUCCESS);
      assertThat(send().error()).isEqualTo("status 407");
      assertThat(proxy.heads())
          .singleElement()
          .asString()
          .startsWith("CONNECT hooks.test:443 ")
          .doesNotContain("1234");
      assertThat(receiver.requests)
          .hasSize(2)
          .noneMatch(head -> head.toString().contains("Proxy-"));
    }
  }

  @Test
  void certificateIsVerifiedAgainstTheReceiversNameInATunnel() throws IOException {
    start(Scheme.HTTPS, (ignored, socket) -> write(socket, OK));
    try (var proxy = new MockProxy(receiver.port())) {
      connect("https://other.test", Map.of("HTTPS_PROXY", proxy.url()));

      assertThat(send().error()).contains("other.test not verified");
      assertThat(receiver.requests).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 407, 410, 502})
  void refusedTunnelIsAnOutageThatNamesTheProxy(int status) throws IOException {
    start(Scheme.HTTPS, (ignored, socket) -> write(socket, OK));
    try (var proxy = new MockProxy(receiver.port())) {
      proxy.refuseWith(status);
      connect("https://hooks.test", Map.of("HTTPS_PROXY", proxy.url()));

      var response = send();

      assertThat(response.result()).isEqualTo(Response.Result.UNREACHABLE);
      assertThat(response.error())
          .contains(proxy.address() + " (HTTPS_PROXY) refused the request with status " + status);
      assertThat(proxy.heads()).hasSize(1);
    }
  }

  private void start(Scheme scheme, RawReceiver.Script script) throws IOException {
    receiver =
        new RawReceiver(
            scheme == Scheme.HTTP ? ServerSocketFactory.getDefault() : tls.getServerSocketFactory(),
            script);
    connect(scheme + "://127.0.0.1:" + receiver.port(), Map.of());
  }

  private void connect(String target, Map<String, String> variables) {
    var url = HttpUrl.get(target);
    var route = Proxies.select(new Settings(variables), url.uri()).map(ProxyRoute::new);
    client =
        new WebhookClient(
            new Webhook(
                url, List.of(Receiver.SECRET), headers, OptionalDouble.empty(), 4, timeout, false),
            limit,
            InstantSource.system(),
            new WebhookClient.Network(
                new OkHttpClient.Builder().sslSocketFactory(tls.getSocketFactory(), trust), route));
  }

  private Response send() {
    return send(Via.POOL);
  }

  private Response send(Via via) {
    return client.send(
        new Message("msg_1", "{}".getBytes(UTF_8)), Optional.empty(), via, doubts::incrementAndGet);
  }
}
