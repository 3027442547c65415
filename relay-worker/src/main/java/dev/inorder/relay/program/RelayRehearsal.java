package dev.inorder.relay.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Digest;
import dev.inorder.event.Limits;
import dev.inorder.kit.http.Answer;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.HttpServer;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.program.Rehearsal;
import dev.inorder.relay.http.Contact;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * What a relay is for, between two sides that are played: claim an event, deliver, report, and tell
 * what was applied.
 */
final class RelayRehearsal {
  private static final int LONGEST_SECONDS = 5;
  private static final String BODY =
      """
      {"event_id":"E","flow_id":"F","kind":"reserved","payload":{"amount":1},"schema":1,"seq":1}\
      """;

  private final CountDownLatch reported = new CountDownLatch(1);
  private final CountDownLatch told = new CountDownLatch(1);

  private RelayRehearsal() {}

  static void play(Path folder) throws InterruptedException {
    new RelayRehearsal().play();
  }

  private void play() throws InterruptedException {
    var routes =
        List.of(
            Route.post(Role.ANYBODY, "/outbox/claims", this::claim),
            Route.post(Role.ANYBODY, "/inbox/batch", this::receive),
            Route.post(Role.ANYBODY, "/outbox/receipts", this::report),
            Route.get(Role.ANYBODY, "/progress", Set.of("after", "wait_ms"), _ -> progress()),
            Route.post(Role.ANYBODY, "/progress", Set.of("after"), this::keep));
    try (var sides = HttpServer.start(Rehearsal.HOST, 0, routes, _ -> {})) {
      var url = URI.create("http://" + Rehearsal.HOST + ":" + sides.port());
      var side = Contact.open(url);
      var settings =
          new RelaySettings(Entrance.open(Rehearsal.HOST, 0), side, side, Optional.empty());
      try (var _ = RelayService.start(settings, KitTelemetry.silent())) {
        if (!reported.await(LONGEST_SECONDS, TimeUnit.SECONDS)
            || !told.await(LONGEST_SECONDS, TimeUnit.SECONDS)) {
          throw new IllegalStateException("the warm-up delivered nothing");
        }
      }
    }
  }

  private Answer claim(Request request) {
    request.json(Limits.BODY_BYTES);
    boolean hasMore = reported.getCount() > 0;
    var claim = JsonNodeFactory.instance.objectNode().put("claim", "C").put("goes_on", hasMore);
    claim.put("lease_ms", Duration.ofSeconds(LONGEST_SECONDS).toMillis());
    var events = claim.putArray("events");
    if (hasMore) {
      events.add(echo().put("body", BODY));
    }
    return Answer.json(200, claim);
  }

  private Answer receive(Request request) {
    request.json(Limits.BATCH_BYTES);
    var answer = JsonNodeFactory.instance.objectNode();
    answer.putArray("results").add(echo().put("result", "accepted"));
    return Answer.json(200, answer);
  }

  private Answer report(Request request) {
    var report = new String(request.json(Limits.BODY_BYTES), UTF_8);
    Rehearsal.require(report, "\"result\":\"accepted\"");
    reported.countDown();
    return Answer.json(200, JsonNodeFactory.instance.objectNode().put("kept", 1));
  }

  /** Both sides say this: the position at the producer, and what is new at the consumer. */
  private static Answer progress() {
    return Answer.json(
        200, JsonNodeFactory.instance.objectNode().put("position", "").put("next", "1"));
  }

  private Answer keep(Request request) {
    Rehearsal.require(new String(request.json(Limits.BODY_BYTES), UTF_8), "\"next\":\"1\"");
    told.countDown();
    return Answer.json(200, JsonNodeFactory.instance.objectNode().put("position", "1"));
  }

  private static ObjectNode echo() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("event_id", "E")
        .put("flow_id", "F")
        .put("digest", Digest.of(BODY).value());
  }
}
