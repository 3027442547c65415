package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.webhook.Exchange.Endpoint;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.TraceParent;
import dev.inorder.peer.ProxyRoute;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.ConnectionPool;
import okhttp3.ConnectionSpec;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;

/** Makes the signed requests of one subscription. Time and memory are bounded for any response. */
final class WebhookClient implements AutoCloseable {
  private static final MediaType JSON = MediaType.get("application/json");
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

  private final List<SealingSecret> secrets;
  private final InstantSource clock;
  private final Endpoint endpoint;
  private final OkHttpClient pooled;
  private final OkHttpClient unpooled;

  /**
   * How the receiver is reached.
   *
   * @param base has the TLS settings
   */
  record Network(OkHttpClient.Builder base, Optional<ProxyRoute> route) {}

  /** Makes a client that has no connection yet. */
  WebhookClient(Webhook webhook, RateLimit limit, InstantSource clock, Network network) {
    var base = network.route.map(via -> via.configure(network.base)).orElse(network.base);
    this.clock = clock;
    this.secrets =
        webhook.secrets().stream().flatMap(text -> SealingSecret.parse(text).stream()).toList();
    this.pooled =
        base.connectionPool(pool(webhook.concurrency()))
            .socketFactory(new BoundedSocket.Factory())
            .protocols(List.of(Protocol.HTTP_1_1))
            .connectionSpecs(
                List.of(
                    webhook.url().isHttps() ? ConnectionSpec.MODERN_TLS : ConnectionSpec.CLEARTEXT))
            .retryOnConnectionFailure(false)
            .connectTimeout(CONNECT_TIMEOUT)
            .readTimeout(Duration.ZERO)
            .writeTimeout(Duration.ZERO)
            .eventListenerFactory(call -> Exchange.of(call.request()))
            .addNetworkInterceptor(chain -> Exchange.of(chain.request()).intercept(chain))
            .build();
    this.unpooled = pooled.newBuilder().connectionPool(pool(0)).build();
    this.endpoint =
        new Endpoint(
            webhook, limit, new Reuse(pooled), new ResponseReader(webhook, network.route, clock));
  }

  private static ConnectionPool pool(int size) {
    return new ConnectionPool(size, IDLE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Which connection a request may use. */
  enum Via {
    POOL,
    /** The result is then never {@link Response#RESEND}. */
    NEW_CONNECTION
  }

  Webhook webhook() {
    return endpoint.webhook();
  }

  /** Writes at most one request. */
  Response send(Message message, Optional<String> traceParent, Via via) {
    var request =
        new Request.Builder()
            // A proxy is sent the whole URL.
            .url(webhook().url().newBuilder().fragment(null).build())
            .header("User-Agent", "inorder")
            .header("Accept-Encoding", "identity")
            .post(RequestBody.create(message.body(), JSON));
    Seal.ofMessage(message.id(), message.body(), clock.instant(), secrets)
        .headers()
        .forEach(request::header);
    traceParent.ifPresent(value -> request.header(TraceParent.NAME, value));
    if (via == Via.POOL && endpoint.reuse().isAllowed()) {
      var exchange = new Exchange(endpoint, pooled, request);
      var response = exchange.run();
      if (!exchange.isUnsent()) {
        return response;
      }
    }
    return new Exchange(endpoint, unpooled, request.header("Connection", "close")).run();
  }

  /** Cancels the requests in flight. */
  void cancel() {
    pooled.dispatcher().cancelAll();
  }

  @Override
  public void close() {
    pooled.connectionPool().evictAll();
  }
}
