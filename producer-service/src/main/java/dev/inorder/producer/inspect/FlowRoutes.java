package dev.inorder.producer.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.kit.http.Paging;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.append.HttpSeqTag;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.UnhandledEvent;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.watch.FlowWatches;
import dev.inorder.producer.watch.HttpWait;
import dev.inorder.types.FlowTypes;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** Flows: look at one, wait for it, list them. */
public record FlowRoutes(
    Flows flows,
    FlowTypes types,
    Dispatch dispatch,
    RestoreDetector recovery,
    FlowWatches watches,
    Supplier<List<Reader>> readers,
    InstantSource sharedClock) {
  private static final Set<String> LIST_PARAMETERS =
      Set.of("state", "type", Paging.LIMIT, Paging.CURSOR);

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/flows/{flow_id}", HttpWait.PARAMETERS, this::show),
        Route.get(Role.READ, "/flows/{flow_id}/explain", this::explain),
        Route.get(Role.READ, "/flows/{flow_id}/events", this::stream),
        Route.get(Role.READ, "/flows", LIST_PARAMETERS, this::list));
  }

  private Response show(Request request) throws InterruptedException {
    var flow = HttpQueries.flowInPath(request);
    var target = HttpWait.target(request.query());
    var view = HttpWait.view(request, readers);
    if (target.isPresent()) {
      return await(
          flow,
          new FlowWatches.Awaited(target.get().ledger(), target.get().seq(), view),
          HttpWait.longest(request));
    }
    var report = flows.find(flow).map(view).orElseThrow(() -> notFound(flow));
    return HttpSeqTag.on(Response.json(200, ProducerJson.report(report)), report.flow().seq());
  }

  private Response await(FlowId flow, FlowWatches.Awaited target, Duration longest)
      throws InterruptedException {
    var report = watches.await(flow, target, longest);
    int status = report.has(target.ledger(), target.seq()) ? 200 : 202;
    var body = ProducerJson.report(report);
    body.setAll(ProducerJson.exception(report, target.seq()));
    return HttpSeqTag.on(Response.json(status, body), report.flow().seq());
  }

  private Response explain(Request request) {
    var flow = HttpQueries.flowInPath(request);
    var situation = flows.situation(flow).orElseThrow(() -> notFound(flow));
    var delivery = dispatch.delivery(flow);
    var epoch = recovery.epoch();
    var plain = Explanation.of(situation, delivery, epoch.restored());
    var explanation =
        TimeoutExplanation.of(situation, sharedClock.instant(), epoch)
            .map(plain::adding)
            .orElse(plain);
    var body = ProducerJson.object().put("flow_id", flow.value());
    situation.report().flow().dueAt().ifPresent(at -> body.put("due_at", Timestamp.of(at)));
    return Response.json(200, body.setAll(explanationJson(explanation, delivery)));
  }

  private Response stream(Request request) {
    return Response.events(
        new HttpFlowStream(
            watches, HttpQueries.flowInPath(request), request.header("Last-Event-ID")));
  }

  private Response list(Request request) {
    var query = request.query();
    var filter = new Flow.Filter(HttpQueries.type(request), HttpQueries.state(request, types));
    var paging = Paging.of("flows", query);
    var found = flows.list(filter, paging.after(FlowId::parse), paging.toRead());
    return paging.answer(found, ProducerJson::report, report -> report.flow().id().value());
  }

  private static RequestRejected notFound(FlowId flow) {
    return new RequestRejected(
        ProblemCode.NOT_FOUND.problem(
            "flow " + flow + " has no committed events, and the consumer has reported none"));
  }

  /** Whose move it is in a flow. */
  static ObjectNode explanationJson(Explanation explanation, DeliveryStatus delivery) {
    var body =
        ProducerJson.object()
            .put("holder", explanation.holder().word())
            .put("seq", explanation.seq());
    if (delivery.attempts() > 0) {
      body.put("attempts", delivery.attempts());
    }
    explanation
        .remedy()
        .ifPresent(remedy -> {
          body.put("action", remedy.action().word());
          remedy.event().ifPresent(event -> body.put("event_id", event.value()));
        });
    explanation.unhandled().ifPresent(event -> body.set("unhandled", unhandledJson(event)));
    explanation.reader().ifPresent(name -> body.put("reader", name));
    explanation.since().ifPresent(since -> body.put("since", Timestamp.of(since)));
    return body.put("why", explanation.why())
        .put("moved_by", explanation.movedBy())
        .put("then", explanation.then());
  }

  private static ObjectNode unhandledJson(UnhandledEvent event) {
    var body =
        ProducerJson.object()
            .put("seq", event.seq())
            .put("subscription", event.subscription())
            .put("cause", event.cause().word())
            .put("since", Timestamp.of(event.since()));
    event.reason().ifPresent(reason -> body.put("reason", reason));
    return body;
  }
}
