package dev.inorder.relay;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.operations.KitTelemetry;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A relay that is told to stop while it delivers, and neither side answers any more. */
class RelayStopTest {
  private static final String HOST = "127.0.0.1";

  /** What Docker waits before it kills, unless it is told otherwise. */
  private static final int LONGEST_STOP_SECONDS = 10;

  private final CountDownLatch delivered = new CountDownLatch(1);
  private final CountDownLatch reported = new CountDownLatch(1);
  private final CountDownLatch released = new CountDownLatch(1);

  @Test
  @Tag("proof")
  void itReportsAndEndsWhileWhoeverStopsItStillWaits() throws Exception {
    var routes =
        List.of(
            Route.post(Role.ANYBODY, "/outbox/claims", ignored -> claim()),
            Route.post(Role.ANYBODY, "/inbox/batch", ignored -> hang(delivered)),
            Route.post(Role.ANYBODY, "/outbox/receipts", ignored -> hang(reported)),
            Route.get(
                Role.ANYBODY,
                "/progress",
                Set.of("after", "wait_ms"),
                ignored -> hang(new CountDownLatch(0))));
    try (var sides = HttpServer.start(HOST, 0, routes, ignored -> {});
        AutoCloseable ignored = released::countDown) {
      var side = contact(URI.create("http://" + HOST + ":" + sides.port()));
      var relay =
          RelayService.start(
              new RelaySettings(Entrance.open(HOST, 0), side, side, Optional.empty()),
              new KitTelemetry(() -> {}, Optional.empty()));
      assertThat(delivered.await(LONGEST_STOP_SECONDS, TimeUnit.SECONDS)).isTrue();
      CompletableFuture.runAsync(relay::close).get(LONGEST_STOP_SECONDS, TimeUnit.SECONDS);
      assertThat(reported.getCount()).isZero();
    }
  }

  private static Response claim() {
    var event = Events.claimed(1).getFirst();
    var claim = JsonNodeFactory.instance.objectNode().put("claim", "C").put("goes_on", true);
    claim.put("lease_ms", Duration.ofMinutes(1).toMillis());
    claim
        .putArray("events")
        .addObject()
        .put("event_id", event.eventId().value())
        .put("flow_id", event.flowId().value())
        .put("digest", event.digest().value())
        .put("body", event.body());
    return Response.json(200, claim);
  }

  private Response hang(CountDownLatch asked) {
    asked.countDown();
    try {
      released.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return Response.json(200, JsonNodeFactory.instance.objectNode());
  }
}
