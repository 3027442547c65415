package dev.inorder.kit.http.server;

import dev.inorder.kit.http.ProblemCode;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.DoSHandler;

/**
 * Lets each address ask only so often in a second, and refuses the rest before anything of it is
 * looked at. Whoever asks for the health of the program is always answered.
 */
final class RateLimit extends DoSHandler {
  /** Addresses that are counted at once; further ones are not limited. */
  private static final int MOST_ADDRESSES = 10_000;

  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /**
   * Limits requests.
   *
   * @param most that one address may send in a second
   * @param events told of each that is refused
   */
  RateLimit(int most, Consumer<HttpEvent> events) {
    super(
        ID_FROM_REMOTE_ADDRESS,
        ignored -> Turn.now(most),
        (request, response, callback) -> {
          events.accept(new HttpEvent.TooMany());
          var rule =
              "rate limit exceeded: at most " + most + " requests per second per client address";
          Response.writeError(
              request, response, callback, ProblemCode.TOO_MANY_REQUESTS.status(), rule);
          return true;
        },
        MOST_ADDRESSES);
    excludePath("/health/live", "/health/ready");
  }

  /**
   * What one address has left of this second. Jetty's own tracker counts what was refused as well,
   * so that whoever asks a little too fast would get no answer at all.
   */
  private record Turn(long end, AtomicInteger left) implements Tracker {
    /** All end together, so that they are looked through once a second. */
    static Turn now(int most) {
      long now = System.nanoTime();
      return new Turn(now - Math.floorMod(now, SECOND) + SECOND, new AtomicInteger(most));
    }

    @Override
    public boolean onRequest(long now) {
      // One that is over may still be here for a moment, or longer where no other address asks.
      return now - end >= 0 || left.getAndDecrement() > 0;
    }

    @Override
    public long getExpireNanoTime() {
      return end;
    }
  }
}
