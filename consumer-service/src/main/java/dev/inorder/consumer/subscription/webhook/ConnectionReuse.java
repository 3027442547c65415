package dev.inorder.consumer.subscription.webhook;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import okhttp3.Call;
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
 *
 * <p>A stray response that does arrive after the check shifts all later ones, so that one is left
 * over in the end. Finding it casts doubt on the connection's last success, and on each success
 * that a failure followed.
 */
final class ConnectionReuse {
  /** Before the first reuse, a connection must have been silent for so long. */
  private static final Duration PROBATION = Duration.ofMillis(250);

  /** Some servers announce this way that they close an idle connection. */
  private static final Pattern IDLE_TIMEOUT = Pattern.compile("HTTP/1\\.[01] 408");

  private static final int STATUS_BYTES = "HTTP/1.1 200".length();

  private static final Duration SWEEP_INTERVAL = Duration.ofSeconds(1);

  /** A connection is closed when it has this many successes to remember. */
  private static final int SUSPECTS = 1_000;

  private final Object lock = new Object();
  private final Map<Connection, Wire> idle = new HashMap<>();

  /** OkHttp may read from any idle connection for these calls, to test its health. */
  private final Set<Call> acquiring = new HashSet<>();

  private volatile long sweptAt = System.nanoTime();
  private final OkHttpClient client;
  private volatile boolean hasPassedProbation;
  private volatile boolean hasSeenStrayBytes;

  ConnectionReuse(OkHttpClient client) {
    this.client = client;
  }

  boolean isAllowed() {
    return !hasSeenStrayBytes;
  }

  /** Must precede a call, which {@link #ended} must follow. */
  void acquiring(OkHttpClient caller, Call call) {
    synchronized (lock) {
      if (caller.equals(client)) {
        acquiring.add(call);
      }
    }
  }

  void ended(Call call) {
    synchronized (lock) {
      acquiring.remove(call);
    }
  }

  /**
   * Leaves out the connections in frequent use, because a look at one with TLS takes a millisecond.
   */
  void sweepIfDue() {
    if (System.nanoTime() - sweptAt >= SWEEP_INTERVAL.toNanos()) {
      sweep(PROBATION);
    }
  }

  /**
   * Looks for stray bytes on the idle connections, since no further request may come to find them.
   */
  void sweep(Duration idleFor) {
    synchronized (lock) {
      idle.keySet().removeIf(connection -> connection.socket().isClosed());
      if (acquiring.isEmpty()) {
        idle.values().stream()
            .filter(wire -> System.nanoTime() - wire.lastUse.orElseThrow() >= idleFor.toNanos())
            .forEach(Wire::inspect);
        sweptAt = System.nanoTime();
      }
    }
  }

  /** The connection that a network interceptor was given. */
  Wire wire(Chain chain) throws IOException {
    var connection = (RealConnection) Objects.requireNonNull(chain.connection());
    // OkHttp has no public way to the bytes that it has read ahead.
    var codec = connection.newCodec$okhttp(client, (RealInterceptorChain) chain);
    synchronized (lock) {
      acquiring.remove(chain.call());
      return Objects.requireNonNullElseGet(
          idle.remove(connection),
          () -> new Wire(connection, (BufferedSource) codec.getSocket().getSource()));
    }
  }

  /** One connection. It belongs to a request, or is idle and guarded by the lock. */
  final class Wire {
    private final Connection connection;
    private final BufferedSource input;
    private final List<Runnable> suspects = new ArrayList<>();
    private Optional<Runnable> lastSuccess = Optional.empty();
    private Optional<Long> lastUse = Optional.empty();

    private Wire(Connection connection, BufferedSource input) {
      this.connection = connection;
      this.input = input;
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
      return hasInput() && strayBytes().startsWith("HTTP/") && isReused();
    }

    /**
     * Makes the connection idle. After a success, it takes what to run if that comes into doubt.
     */
    void release(Optional<Runnable> success) throws IOException {
      if (success.isEmpty()) {
        lastSuccess.ifPresent(suspects::add);
      }
      if (suspects.size() >= SUSPECTS) {
        awaitInput(PROBATION);
        strayBytes();
      }
      // A connection's first response cannot belong to another request.
      lastSuccess = success.filter(ignored -> isReused());
      lastUse = Optional.of(System.nanoTime());
      synchronized (lock) {
        idle.put(connection, this);
      }
    }

    private void inspect() {
      try {
        if ((lastSuccess.isPresent() || !suspects.isEmpty())
            && (connection.handshake() == null ? hasInput() : awaitInput(Duration.ZERO))) {
          strayBytes();
        }
      } catch (IOException ignored) {
        // A broken connection has nothing more to read, and fails its next use.
      }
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
      lastSuccess.ifPresent(suspects::add);
      // Other bytes, such as the rest of a body, cannot have acknowledged anything.
      if (start.stripLeading().startsWith("H")) {
        suspects.forEach(Runnable::run);
      }
      suspects.clear();
      lastSuccess = Optional.empty();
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
