package dev.inorder.kit.http.server;

import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;

/**
 * The streams of lines that a server has open. There are only so many at once, none outlives the
 * silence of its client, and a stop ends each where it waits for its client and nowhere else.
 */
final class LineStreams implements AutoCloseable {
  static final Duration SILENCE = Duration.ofSeconds(30);
  static final int MOST = 64;

  private final Duration silence;
  private final Semaphore places = new Semaphore(MOST);

  private final Set<Thread> waiting = new HashSet<>();
  private boolean closed;

  /**
   * Prepares to open streams.
   *
   * @param silence how long a client may neither send nor take anything
   */
  LineStreams(Duration silence) {
    this.silence = silence;
  }

  /**
   * The body of a request that goes on for as long as its client likes. Whatever ends it too early
   * is thrown as {@link RequestRejected}.
   *
   * @throws RequestRejected if too many are open
   */
  InputStream open(JettyCall call) throws IOException {
    var in = call.stream(silence);
    if (!places.tryAcquire()) {
      call.endReading();
      var detail = "the limit of " + MOST + " concurrent NDJSON streams is reached";
      throw new RequestRejected(ProblemCode.STORAGE_UNAVAILABLE.problem(detail));
    }
    return new Body(in, call);
  }

  /** Ends the streams: what is being answered is answered to its end, and nothing more is read. */
  @Override
  public synchronized void close() {
    closed = true;
    waiting.forEach(Thread::interrupt);
  }

  private synchronized void startWaiting() {
    if (closed) {
      throw stopping();
    }
    waiting.add(Thread.currentThread());
  }

  private synchronized void stopWaiting() {
    waiting.remove(Thread.currentThread());
    // Whoever was interrupted has still to answer.
    Thread.interrupted();
  }

  static RequestRejected stopping() {
    return new RequestRejected(ProblemCode.STORAGE_UNAVAILABLE.problem("the service is stopping"));
  }

  private final class Body extends FilterInputStream {
    private final JettyCall call;

    Body(InputStream in, JettyCall call) {
      super(in);
      this.call = call;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
      startWaiting();
      try {
        return in.read(into, from, most);
      } catch (IOException e) {
        throw reason(e);
      } finally {
        stopWaiting();
      }
    }

    @Override
    public void close() {
      call.endReading();
      places.release();
    }

    /**
     * What the client is to know; one that has broken off, or does not speak HTTP, hears nothing.
     */
    private RequestRejected reason(IOException e) throws IOException {
      return switch (e.getCause()) {
        case InterruptedException ignored -> stopping();
        case TimeoutException ignored -> {
          var detail = "the NDJSON stream was idle for %d ms".formatted(silence.toMillis());
          yield new RequestRejected(ProblemCode.REQUEST_TIMEOUT.problem(detail));
        }
        case null, default -> throw e;
      };
    }
  }
}
