package dev.inorder.console;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.kit.http.EventStream;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.ServiceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/**
 * Wakes open pages when something has happened at the producer; what it was they ask themselves.
 */
final class Wakeups implements AutoCloseable {
  /** Pages that are woken; others look by themselves now and then. */
  static final int MOST_PAGES = 32;

  /** After twice this it is known at the latest that a page is gone, and its place is free. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private static final Duration LONGEST_REQUEST = Duration.ofSeconds(4);

  /** A busy producer wakes a page at most so often. */
  private static final Duration REST = Duration.ofMillis(300);

  private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(1);

  private final ServiceClient producer;
  private final Semaphore places = new Semaphore(MOST_PAGES);
  private final CountDownLatch closed = new CountDownLatch(1);

  Wakeups(ServiceClient producer) {
    this.producer = producer;
  }

  /** Goes on until the page is gone or this is closed; at once where there are too many. */
  Response answer(Request request) {
    var asked = producer.as(request.header("Authorization"));
    return Response.events(page -> {
      if (places.tryAcquire()) {
        try {
          wake(page, asked);
        } finally {
          places.release();
        }
      }
    });
  }

  @Override
  public void close() {
    closed.countDown();
  }

  private void wake(EventStream page, ServiceClient asked)
      throws IOException, InterruptedException {
    var told = Optional.<String>empty();
    var rest = Duration.ZERO;
    for (long id = 1; !closed.await(rest.toMillis(), MILLISECONDS); id++) {
      told.ifPresent(position -> awaitNewer(position, asked));
      var newest = newest(asked);
      if (newest.isPresent() && newest.equals(told)) {
        page.keepAlive();
      } else {
        // Also where the producer does not answer: the page is to show that.
        page.send("change", Long.toString(id), JsonNodeFactory.instance.objectNode());
      }
      rest = newest.isPresent() ? REST : REST_AFTER_FAILURE;
      told = newest;
    }
  }

  /** Behind the last happening; nothing where the producer does not say. */
  private static Optional<String> newest(ServiceClient asked) {
    try {
      return asked.get("timeline?limit=1", LONGEST_REQUEST).text("next");
    } catch (PeerFailed e) {
      return Optional.empty();
    }
  }

  private static void awaitNewer(String position, ServiceClient asked) {
    var query = "?limit=1&wait_ms=" + PATIENCE.toMillis() + "&after=" + encode(position, UTF_8);
    try {
      asked.get("timeline" + query, PATIENCE.plus(LONGEST_REQUEST));
    } catch (PeerFailed e) {
      // The next question fails as well, and that is told.
    }
  }
}
