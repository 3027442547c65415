package dev.inorder.consumer.subscription.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.sender.RateLimit;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.webhook.Exchange.Endpoint;
import dev.inorder.event.Digest;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.peer.ProxyRoute;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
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
            webhook,
            limit,
            new ConnectionReuse(pooled),
            new ResponseReader(webhook, network.route, clock));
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

  /**
   * Writes at most one request.
   *
   * @param onDoubt run later if a success may have been the response to another request
   */
  Response send(Message message, Optional<String> traceParent, Via via, Runnable onDoubt) {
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
      var exchange = new Exchange(endpoint, pooled, request, onDoubt);
      var response = exchange.run();
      if (!exchange.isUnsent()) {
        return response;
      }
    }
    return new Exchange(endpoint, unpooled, request.header("Connection", "close"), onDoubt).run();
  }

  void checkIdleConnections() {
    endpoint.reuse().sweepIfDue();
  }

  /** Cancels the requests in flight. */
  void cancel() {
    pooled.dispatcher().cancelAll();
  }

  @Override
  public void close() {
    endpoint.reuse().sweep(Duration.ZERO);
    pooled.connectionPool().evictAll();
  }

  /**
   * The content of a webhook request.
   *
   * @param id the same for every attempt, also after the consumer was rebuilt; a replay has its own
   */
  @SuppressWarnings("ArrayRecordComponent") // Messages are sent, never compared.
  record Message(String id, byte[] body) {
    private static final int ID_DIGITS = 40;

    static Message of(Optional<SourceId> source, QueuedEvent queued) {
      var event = queued.event().orElseThrow();
      // A name may be given to another producer later, so the ID is made from the producer's.
      var origin = quoted(source.map(SourceId::value).or(queued::sourceName));
      var replay = member("replayed_at", queued.replayedAt().map(Timestamp::of));
      var identity = origin + event.body();
      var context = queued.context();
      var body =
          "{\"source\":"
              + quoted(queued.sourceName().or(() -> source.map(SourceId::value)))
              + ",\"event\":"
              + event.body()
              + ",\"state\":"
              + TextNode.valueOf(queued.state())
              + ",\"previous_seq\":"
              + queued.previousSeq()
              + member("committed_at", context.committedAt().map(Timestamp::of))
              + member(TraceParent.NAME, context.trace().map(TraceParent::value))
              + ",\"attempt\":"
              + (queued.attempts() + 1)
              + replay
              + queued.isHistory().map(flag -> ",\"is_history\":" + flag).orElse("")
              + member("original_id", queued.replayedAt().map(ignored -> idOf(identity)))
              + member("after_replay", queued.afterReplay().map(Timestamp::of))
              + "}";
      return new Message(idOf(identity + replay), body.getBytes(UTF_8));
    }

    private static String idOf(String text) {
      var hash = Digest.of(text).value();
      return "msg_" + hash.substring(hash.length() - ID_DIGITS);
    }

    private static String quoted(Optional<String> text) {
      return text.map(
              value -> '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value)) + '"')
          .orElse("null");
    }

    private static String member(String name, Optional<String> value) {
      return value.isPresent() ? ",\"" + name + "\":" + quoted(value) : "";
    }
  }

  /**
   * A socket that reads a limited number of bytes after each write, so that no response can exhaust
   * the memory. OkHttp has no limit for some parts, such as the first line of a chunk.
   */
  static final class BoundedSocket extends Socket {
    private static final int RESPONSE_BYTES = 512 << 10;

    private volatile int bytesRead;

    private BoundedSocket() throws SocketException {
      // Otherwise a body of several segments waits 40 ms for a delayed acknowledgement.
      setTcpNoDelay(true);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          int before = bytesRead;
          if (before > RESPONSE_BYTES) {
            throw new IOException("more than " + RESPONSE_BYTES + " bytes were received");
          }
          int count = in.read(bytes, offset, length);
          bytesRead = before + count;
          return count;
        }
      };
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
      return new FilterOutputStream(super.getOutputStream()) {
        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
          bytesRead = 0;
          out.write(bytes, offset, length);
        }
      };
    }

    /** OkHttp connects its sockets itself. */
    static final class Factory extends SocketFactory {
      @Override
      public Socket createSocket() throws IOException {
        return new BoundedSocket();
      }

      @Override
      public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Socket createSocket(String host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
        throw new UnsupportedOperationException();
      }
    }
  }
}
