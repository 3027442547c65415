package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Definition.Webhook;
import dev.inorder.consumer.subscription.sender.RateLimit;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Response.Result;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import okhttp3.Call;
import okhttp3.EventListener;
import okhttp3.Headers;
import okhttp3.Interceptor.Chain;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okio.AsyncTimeout;

/**
 * One request and its response. OkHttp rejects or repeats some responses by rules of its own, so
 * the result is taken as soon as the headers are parsed, and nothing that fails later changes it.
 * An exception from {@link #intercept} closes the connection.
 */
final class Exchange extends EventListener {
  private static final Duration GLANCE = Duration.ofMillis(1);

  private final Endpoint endpoint;
  private final Call call;
  private final Runnable onDoubt;
  private final Timer timer = new Timer();
  private Optional<Response> result = Optional.empty();
  private boolean isConnected;
  private boolean isReused;
  private boolean isWritten;

  /** What the requests to one endpoint share. */
  record Endpoint(Webhook webhook, RateLimit limit, ConnectionReuse reuse, ResponseReader reader) {}

  Exchange(Endpoint endpoint, OkHttpClient client, Request.Builder request, Runnable onDoubt) {
    this.onDoubt = onDoubt;
    this.endpoint = endpoint;
    this.call = client.newCall(request.tag(Exchange.class, this).build());
    endpoint.reuse.acquiring(client, call);
  }

  static Exchange of(Request request) {
    return Objects.requireNonNull(request.tag(Exchange.class));
  }

  /** Whether the pooled connection turned out to be unfit before anything was sent. */
  boolean isUnsent() {
    return isReused && !isWritten && !call.isCanceled();
  }

  Response run() {
    timer.start(endpoint.webhook.timeout());
    try (var ignored = call.execute()) {
      return result.orElseThrow();
    } catch (IOException e) {
      return result.orElseGet(() -> failure(e));
    } finally {
      timer.exit();
      endpoint.reuse.ended(call);
    }
  }

  /** The network interceptor. Its response is a blank, to which OkHttp applies no rule. */
  okhttp3.Response intercept(Chain chain) throws IOException {
    isConnected = true;
    try {
      return exchange(chain);
    } catch (IOException | RuntimeException e) {
      // OkHttp would pool a connection whose response it has read to the end.
      Objects.requireNonNull(chain.connection()).socket().close();
      throw e;
    }
  }

  private okhttp3.Response exchange(Chain chain) throws IOException {
    var wire = endpoint.reuse.wire(chain);
    isReused = wire.isReused();
    awaitTurn(wire);
    // Added last, because OkHttp would obey some of them, such as Cache-Control.
    var request = chain.request().newBuilder();
    endpoint.webhook.headers().forEach(request::header);
    isWritten = true;
    try {
      var response = chain.proceed(request.build());
      result = Optional.of(endpoint.reader.result(response, endpoint.reader.excerpt(response)));
      endpoint.reader.drain(response);
      if (wire.isAmbiguous()) {
        result = Optional.of(Response.RESEND);
      }
      wire.release(Optional.of(onDoubt).filter(ignored -> response.isSuccessful()));
      return response.newBuilder().code(200).headers(Headers.of()).build();
    } catch (IllegalArgumentException | IllegalStateException e) {
      // OkHttp's reaction to a negative status or Content-Length.
      throw new IOException("malformed HTTP", e);
    }
  }

  @Override
  public void responseHeadersEnd(Call ignored, okhttp3.Response head) {
    // Before that, it is the response of a proxy to CONNECT.
    if (isWritten) {
      result = Optional.of(endpoint.reader.result(head, ""));
    }
  }

  /** These waits are not the receiver's doing, so they do not count towards the timeout. */
  private void awaitTurn(ConnectionReuse.Wire wire) throws IOException {
    var left = timer.stop();
    // Under a rate limit, a request on a closed connection would waste a turn.
    var glance = endpoint.limit.isSet() ? GLANCE : Duration.ZERO;
    wire.check(Collections.max(List.of(wire.probation(), glance)));
    var wait = endpoint.limit.reserveWrite(System.nanoTime());
    if (wait.isPositive()) {
      sleep(wait);
      wire.check(Duration.ZERO);
    }
    timer.start(left);
  }

  private static void sleep(Duration duration) throws InterruptedIOException {
    try {
      Thread.sleep(duration);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private Response failure(IOException failure) {
    var cause =
        endpoint.reader.cause(
            timer.hasExpired
                ? "timeout"
                : Objects.toString(failure.getMessage(), failure.getClass().getSimpleName()));
    if (!isConnected) {
      return Response.of(Result.UNREACHABLE, "cannot connect: " + cause);
    }
    if (timer.hasExpired) {
      return Response.of(
          Result.FAILURE,
          "no response within %d ms".formatted(endpoint.webhook.timeout().toMillis()));
    }
    return isReused ? Response.RESEND : Response.of(Result.FAILURE, "no response: " + cause);
  }

  /** Cancels the call. Unlike OkHttp's own timeout, it can be stopped and continued. */
  private final class Timer extends AsyncTimeout {
    private volatile boolean hasExpired;
    private long end;

    void start(Duration left) {
      end = System.nanoTime() + left.toNanos();
      timeout(Math.max(1, left.toNanos()), TimeUnit.NANOSECONDS);
      enter();
    }

    Duration stop() {
      exit();
      return Duration.ofNanos(end - System.nanoTime());
    }

    @Override
    protected void timedOut() {
      hasExpired = true;
      call.cancel();
    }
  }
}
