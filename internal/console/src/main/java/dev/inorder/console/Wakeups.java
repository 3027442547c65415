package dev.inorder.console;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.event.Fields;
import dev.inorder.kit.http.EventStream;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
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

  /** A busy producer wakes a page at most so often. */
  private static final Duration REST = Duration.ofMillis(300);

  private static final Duration REST_AFTER_FAILURE = Duration.ofSeconds(1);

  private final Backend producer;
  private final Semaphore places = new Semaphore(MOST_PAGES);
  private final CountDownLatch closed = new CountDownLatch(1);

  Wakeups(Backend producer) {
    this.producer = producer;
  }

  /** Goes on until the page is gone or this is closed; at once where there are too many. */
  Response answer(Request request) {
    return Response.events(page -> {
      if (places.tryAcquire()) {
        try {
          wake(page, request);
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

  private void wake(EventStream page, Request asked) throws IOException, InterruptedException {
    var told = Optional.<String>empty();
    var rest = Duration.ZERO;
    for (long id = 1; !closed.await(rest.toMillis(), MILLISECONDS); id++) {
      if (told.isPresent()) {
        awaitNewer(told.get(), asked);
      }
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
  private Optional<String> newest(Request asked) throws InterruptedException {
    return producer
        .read("/timeline", Map.of("limit", "1"), asked)
        .flatMap(json -> Fields.ofAnswer(json).spelled("next", "must be a string", Optional::of));
  }

  private void awaitNewer(String position, Request asked) throws InterruptedException {
    var wait = Long.toString(PATIENCE.toMillis());
    producer.read("/timeline", Map.of("limit", "1", "wait_ms", wait, "after", position), asked);
  }
}
