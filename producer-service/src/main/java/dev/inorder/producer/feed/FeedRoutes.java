package dev.inorder.producer.feed;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.continuity.FetchVerdict;
import dev.inorder.producer.model.TypeFilter;
import java.time.Duration;
import java.util.List;

/** The route by which readers fetch. */
public record FeedRoutes(FetchHandler fetchHandler) {
  /** Enough for a full report whose texts are all escaped. */
  private static final int REQUEST_BYTES = 8 * 1024 * 1024;

  public List<Route> routes() {
    return List.of(Route.post(Role.FEED, "/readers/{name}/fetch", this::fetch));
  }

  /** For the consumer of the same process, which needs no token. */
  public Response fetchLocally(String name, byte[] body) throws InterruptedException {
    try {
      var fetch = FetchRequests.read(name, "127.0.0.1", TypeFilter.parse(""), body);
      return respond(fetch, fetch.longestWait());
    } catch (RequestRejected e) {
      return e.problem().answer();
    }
  }

  private Response fetch(Request request) throws InterruptedException {
    var name = ReaderRoutes.name(request);
    var allowed =
        request
            .feedTypes(name)
            .orElseThrow(() ->
                new RequestRejected(
                    ProblemCode.FORBIDDEN.problem(
                        "the token belongs to another reader than %s; this one needs a token feed:%<s:TOKEN"
                            .formatted(name))));
    var fetch =
        FetchRequests.read(
            name, request.address(), TypeFilter.of(allowed), request.json(REQUEST_BYTES));
    return respond(fetch, request.beginWait(fetch.longestWait(), Role.FEED, fetch.bytes()));
  }

  private Response respond(Fetch request, Duration longestWait) throws InterruptedException {
    return switch (fetchHandler.fetch(request, longestWait)) {
      case FetchOutcome.AnotherProducer(var expected, var actual) ->
          conflict(
              "another_producer",
              "Another producer",
              "this producer's name is %s, not %s; correct the upstream's URL or its name"
                  .formatted(actual, expected));
      case FetchOutcome.AnotherSource(var expected) ->
          conflict(
              "another_source",
              "Another source",
              "this producer's database is %s, but the reader has read from %s"
                  .formatted(fetchHandler.producer().source(), expected));
      case FetchOutcome.Rejected(FetchVerdict.AnotherConsumer(var known)) ->
          conflict(
              "another_consumer",
              "Another consumer",
              ("the reader %s belongs to the database %s, and this request comes from %s. Give each service its own name, or"
                      + " restore the first database. To start over, which handles all events again, run"
                      + " ./inorder readers delete %1$s --reason TEXT at the producer")
                  .formatted(known.name(), known.consumer(), request.caller().consumer()));
      case FetchOutcome.TooManyReaders ignored ->
          conflict(
              "too_many_readers",
              "Too many readers",
              "this producer has %d readers, which is the limit; delete one that is no longer needed"
                  .formatted(FeedLimits.READERS));
      case FetchOutcome.Rejected(FetchVerdict.TooManyCopies(int limit)) ->
          conflict(
              "too_many_readers",
              "Too many readers",
              "%d copies of this reader's database have fetched, which is the limit; ./inorder readers %s at the producer lists those to delete"
                  .formatted(limit, request.caller().name()));
      case FetchOutcome.Rejected(FetchVerdict.Restored ignored) ->
          new Problem(
                  503,
                  "restored",
                  "The producer was restored",
                  "the producer was restored to an older state and serves no reader until you run ./inorder resume there")
              .answer();
      case FetchOutcome.Served served -> {
        var body = json(served.page()).put("rewound", served.isReread());
        if (served.coversStoredTypes()) {
          body.put("covers_stored_types", true);
        }
        served.row().bookmark().ifPresent(text -> body.put("bookmark", text));
        served
            .receipt()
            .ifPresent(each ->
                body.putObject("part")
                    .put("receipt", each.text())
                    .put("current", each.isCurrent())
                    .put("restart", each.needsNewRound()));
        yield Response.json(200, body);
      }
    };
  }

  private static Response conflict(String code, String title, String detail) {
    return new Problem(409, code, title, detail).answer();
  }

  private ObjectNode json(FeedPage page) {
    var body = ProducerJson.object().put("source", fetchHandler.producer().source().value());
    body.put("cursor", page.cursor()).put("lag", page.lag()).put("forgotten", page.hasForgotten());
    var definitions = body.putArray("definitions");
    page.definitions()
        .forEach(each ->
            definitions
                .addObject()
                .put("type", each.type())
                .put("digest", each.digest())
                .put("definition", each.json()));
    var events = body.putArray("events");
    page.entries().forEach(entry -> events.add(json(entry, page)));
    page.erasures().forEach(entry -> body.withArrayProperty("erasures").add(json(entry, page)));
    var ends = body.putArray("ends");
    page.ends()
        .forEach((flow, seq) -> ends.addObject().put("flow_id", flow.value()).put("seq", seq));
    return body;
  }

  private static ObjectNode json(FeedPage.Entry entry, FeedPage page) {
    var event = ProducerJson.object().put("flow_id", entry.flow().value()).put("seq", entry.seq());
    entry.body().ifPresentOrElse(body -> event.put("body", body), () -> event.put("damaged", true));
    entry.history().ifPresent(history -> event.put("history", history));
    entry.committedAt().ifPresent(at -> event.put("committed_at", Timestamp.of(at)));
    entry
        .committedAt()
        .flatMap(page.conflictTimes())
        .ifPresent(at -> event.put("conflicts_before", Timestamp.of(at)));
    entry.trace().ifPresent(trace -> event.put(TraceParent.NAME, trace.value()));
    return event;
  }
}
