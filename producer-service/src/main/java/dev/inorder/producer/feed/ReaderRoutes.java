package dev.inorder.producer.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.BehindFlowJson;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.service.ServiceName;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.continuity.RestoreDetector;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Lists, shows and deletes readers.
 *
 * @param producer the members that the list begins with
 * @param deleted run after a reader is gone
 */
public record ReaderRoutes(
    ReaderStore readers,
    ObjectNode producer,
    Entrance entrance,
    RestoreDetector recovery,
    InstantSource clock,
    Runnable deleted) {
  private static final int FLOWS_IN_LIST = 10;

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/readers", ignored -> list()),
        Route.get(Role.READ, "/readers/{name}", this::show),
        Route.delete(Role.OPERATE, "/readers/{name}", this::delete));
  }

  /** The reader that the path names. */
  public static String name(Request request) {
    return Optional.of(request.path("name"))
        .filter(ServiceName::isValid)
        .orElseThrow(() -> Request.invalid("name", "must be " + ServiceName.RULE));
  }

  private Response list() {
    var body = producer.deepCopy();
    var items = body.putArray("items");
    readers.list(Optional.empty(), FLOWS_IN_LIST).forEach(status -> items.add(json(status)));
    var permitted = entrance.feedTypes();
    var tokens = body.put("requires_token", permitted.isPresent()).putArray("feed_tokens");
    permitted
        .orElse(Map.of())
        .forEach((name, types) -> {
          var token = tokens.addObject().put("reader", name);
          types.forEach(type -> token.withArrayProperty("types").add(type));
        });
    return Response.json(200, body);
  }

  private Response show(Request request) {
    var name = name(request);
    var found = readers.list(Optional.of(name), FeedLimits.REPORTED_FLOWS).stream().findFirst();
    return Response.json(200, json(found.orElseThrow(() -> notFound(name))));
  }

  private Response delete(Request request) {
    var name =
        Optional.of(request.path("name"))
            .filter(ServiceName::isOfCopy)
            .orElseGet(() -> name(request));
    var fields = JsonRequests.fields(request, Set.of("actor", "reason", "force"));
    boolean isForced = JsonRequests.isSet(fields, "force");
    var by = JsonRequests.require(fields, Signature.read(fields));
    var owed = isForced ? ReaderStore.Owed.NOTHING : readers.owed(name);
    if (!owed.equals(ReaderStore.Owed.NOTHING)) {
      return HttpInterventions.unconfirmed(
          "deleting reader %s would give up its unread events (up to %d), which retention may then delete, and its unfinished erasures (up to %d), whose payloads it would keep"
              .formatted(name, owed.events(), owed.erasures()));
    }
    if (!readers.delete(name, by, clock.instant())) {
      throw notFound(name);
    }
    deleted.run();
    return Response.json(200, ProducerJson.object().put("result", "deleted").put("name", name));
  }

  private static RequestRejected notFound(String name) {
    return new RequestRejected(
        ProblemCode.NOT_FOUND.problem("there is no reader " + name + "; GET /readers lists them"));
  }

  private ObjectNode json(ReaderStore.Status status) {
    var reader = status.reader();
    var seenAt = reader.progress().seenAt();
    var body = ProducerJson.object().put("name", reader.name()).put("consumer", reader.consumer());
    reader.filter().types().forEach(type -> body.withArrayProperty("types").add(type));
    reader.url().ifPresent(url -> body.put("url", url));
    body.put("lag", status.lag()).put("oldest_unread_seconds", secondsSince(status.oldestUnread()));
    body.put("last_contact", Timestamp.of(seenAt))
        .put("silent_seconds", secondsSince(Optional.of(seenAt)));
    status.row().isAhead(recovery.epoch()).ifPresent(isAhead -> body.put("ahead", isAhead));
    if (reader.isNarrowed()) {
      body.put("narrowed_by_token", true);
    }
    for (var copy : status.copies()) {
      var item = body.withArrayProperty("copies").addObject().put("name", copy.name());
      copy.reader().url().ifPresent(url -> item.put("url", url));
      copy.isAhead(recovery.epoch()).ifPresent(isAhead -> item.put("ahead", isAhead));
      item.put("last_contact", Timestamp.of(copy.seenAt()))
          .put("concurrent", copy.overlaps(status.row()));
    }
    var stalled = body.put("stalled_flows", reader.progress().stalledFlows()).putArray("stalled");
    status.stalled().forEach(flow -> stalled.add(BehindFlowJson.shown(flow)));
    return body;
  }

  private double secondsSince(Optional<Instant> time) {
    return Gauges.secondsWaiting(clock, time);
  }
}
