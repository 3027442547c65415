package dev.inorder.consumer.subscription.webhook;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.regex.Pattern;
import okhttp3.Connection;
import okhttp3.Interceptor.Chain;
import okhttp3.OkHttpClient;
import okhttp3.internal.connection.RealConnection;
import okhttp3.internal.http.RealInterceptorChain;
import okio.BufferedSource;

/**
 * Decides whether the connections to one endpoint may be reused. HTTP/1.1 pairs a response with its
 * request only by order, so a stray response would acknowledge the next event. A connection is
 * therefore checked for input before it is reused, and an endpoint that has once sent stray bytes
 * gets a new connection for each request, because the next ones could arrive after the check.
 */
final class ConnectionReuse {
  /** Before the first reuse, a connection must have been silent for so long. */
  private static final Duration PROBATION = Duration.ofMillis(250);

  /** Some servers announce this way that they close an idle connection. */
  private static final Pattern IDLE_TIMEOUT = Pattern.compile("HTTP/1\\.[01] 408");

  private static final int STATUS_BYTES = "HTTP/1.1 200".length();

  private final Map<Connection, Long> idleSince = Collections.synchronizedMap(new WeakHashMap<>());
  private final OkHttpClient client;
  private volatile boolean hasPassedProbation;
  private volatile boolean hasSeenStrayBytes;

  ConnectionReuse(OkHttpClient client) {
    this.client = client;
  }

  boolean isAllowed() {
    return !hasSeenStrayBytes;
  }

  /** The connection that a network interceptor was given. */
  Wire wire(Chain chain) throws IOException {
    var connection = (RealConnection) Objects.requireNonNull(chain.connection());
    // OkHttp has no public way to the bytes that it has read ahead.
    var codec = connection.newCodec$okhttp(client, (RealInterceptorChain) chain);
    return new Wire(connection, (BufferedSource) codec.getSocket().getSource());
  }

  /** One connection during one request. */
  final class Wire {
    private final Connection connection;
    private final BufferedSource input;
    private final Optional<Long> lastUse;

    private Wire(Connection connection, BufferedSource input) {
      this.connection = connection;
      this.input = input;
      this.lastUse = Optional.ofNullable(idleSince.get(connection));
    }

    boolean isReused() {
      return lastUse.isPresent();
    }

    /** How much longer the connection must be watched before it is reused. */
    Duration probation() {
      return lastUse
          .filter(ignored -> !hasPassedProbation)
          .map(since -> PROBATION.minusNanos(System.nanoTime() - since))
          .filter(Duration::isPositive)
          .orElse(Duration.ZERO);
    }

    /**
     * Throws unless a request may be written.
     *
     * @param watch how long to wait for input; only a positive time notices a closed connection
     */
    void check(Duration watch) throws IOException {
      if (!isReused()) {
        return;
      }
      // TLS reports no bytes as available until a read has decrypted them.
      boolean mustRead = watch.isPositive() || connection.handshake() != null;
      if ((mustRead ? awaitInput(watch) : hasInput()) || hasSeenStrayBytes) {
        strayBytes();
        throw new IOException("the connection cannot be reused");
      }
      hasPassedProbation = true;
    }

    /**
     * Ends a request whose response was read completely. Returns whether another response follows
     * on a reused connection, in which case the first may have been a late stray one.
     */
    boolean isAmbiguous() throws IOException {
      idleSince.put(connection, System.nanoTime());
      return hasInput() && strayBytes().startsWith("HTTP/") && isReused();
    }

    /** Notes the unrequested bytes, if there are any, and returns their start. */
    private String strayBytes() throws IOException {
      var buffer = input.getBuffer();
      var start = buffer.snapshot((int) Math.min(buffer.size(), STATUS_BYTES)).utf8();
      connection.socket().close();
      if (start.isEmpty() || IDLE_TIMEOUT.matcher(start).matches()) {
        return "";
      }
      hasSeenStrayBytes = true;
      return start;
    }

    private boolean hasInput() throws IOException {
      return input.getBuffer().size() > 0
          || (connection.socket().getInputStream().available() > 0 && input.request(1));
    }

    /** Whether bytes or the end of the stream arrive in time. */
    private boolean awaitInput(Duration watch) throws IOException {
      var socket = connection.socket();
      socket.setSoTimeout(Math.clamp(watch.toMillis(), 1, Integer.MAX_VALUE));
      try {
        input.request(1);
        return true;
      } catch (SocketTimeoutException e) {
        socket.setSoTimeout(0);
        return false;
      }
    }
  }
}
