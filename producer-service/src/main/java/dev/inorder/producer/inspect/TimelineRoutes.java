package dev.inorder.producer.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The last things that happened. */
public record TimelineRoutes(Timeline timeline) {
  private static final Set<String> PARAMETERS = Set.of("after", "wait_ms", "limit");
  private static final int LONGEST_WAIT_MS = 30_000;
  private static final int DEFAULT_LIMIT = 100;
  private static final int LARGEST_LIMIT = 500;

  public List<Route> routes() {
    return List.of(Route.get(Role.READ, "/timeline", PARAMETERS, this::read));
  }

  private Response read(Request request) throws InterruptedException {
    var after = Optional.ofNullable(request.query().get("after")).filter(text -> !text.isEmpty());
    int limit = request.whole("limit", 1, LARGEST_LIMIT).orElse(DEFAULT_LIMIT);
    int wait = request.whole("wait_ms", 0, LONGEST_WAIT_MS).orElse(0);
    var page = timeline.read(after, limit, Duration.ofMillis(wait));
    var body = ProducerJson.object();
    var items = body.putArray("items");
    page.items().forEach(item -> items.add(json(item)));
    return Response.json(200, body.put("next", page.next()));
  }

  private static ObjectNode json(Timeline.Item item) {
    var timelineEntry = item.timelineEntry();
    var body =
        ProducerJson.object()
            .put("at", Timestamp.of(item.at()))
            .put("word", timelineEntry.what().word())
            .put("flow_id", timelineEntry.flow().value())
            .put("seq", timelineEntry.seq());
    timelineEntry.event().ifPresent(event -> body.put("event_id", event.value()));
    timelineEntry.reason().ifPresent(reason -> body.put("reason", reason));
    return body;
  }
}
