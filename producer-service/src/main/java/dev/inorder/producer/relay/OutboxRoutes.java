package dev.inorder.producer.relay;

import dev.inorder.event.CloudEvent;
import dev.inorder.event.EventId;
import dev.inorder.event.EventReader;
import dev.inorder.flowtypes.HttpInterventions;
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
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.Outbox.Which;
import dev.inorder.producer.watch.FlowWatches;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Lists the outbox and the operator actions on it, and redelivers an event.
 *
 * @param released told of each event that may go again, once that is on disk
 */
public record OutboxRoutes(
    Outbox outbox,
    RestoreDetector recovery,
    FlowWatches watches,
    InstantSource clock,
    Consumer<List<OperatorAction.Released>> released) {
  private static final Set<String> LIST_PARAMETERS =
      Set.of("flow_id", "accepted", "delivery", Paging.AFTER_SEQ, Paging.LIMIT, Paging.CURSOR);

  private static final Set<String> ACT_PARAMETERS = Set.of("flow_id", Paging.LIMIT, Paging.CURSOR);

  /** How long somebody who asks for a delivery waits to hear what came of it. */
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/outbox/{event_id}", this::show),
        Route.get(Role.READ, "/outbox", LIST_PARAMETERS, this::list),
        Route.post(Role.OPERATE, "/outbox/{event_id}/redeliver", this::redeliver),
        Route.get(Role.READ, "/acts", ACT_PARAMETERS, this::listActs));
  }

  private Response show(Request request) {
    var event = HttpInterventions.eventId(request);
    var entry = outbox.find(event).orElseThrow(() -> notFound(event));
    if (request.prefers(CloudEvent.MEDIA_TYPE) && !entry.isDamaged()) {
      return cloudEvent(entry);
    }
    var body = ProducerJson.entry(entry);
    recovery
        .ruleForRelay()
        .conflictsBefore(entry)
        .ifPresent(at -> body.put("conflicts_before", Timestamp.of(at)));
    return Response.json(200, body);
  }

  private static Response cloudEvent(OutboxEntry entry) {
    var event = EventReader.readStored(entry.body());
    return Response.text(200, CloudEvent.MEDIA_TYPE, CloudEvent.write(event));
  }

  /** Answers once the consumer has accepted or refused the event, or when the time is over. */
  private Response redeliver(Request request) throws InterruptedException {
    var event = HttpInterventions.eventId(request);
    var by = HttpInterventions.signature(request);
    var going = outbox.redeliver(event, by, clock.instant()).orElseThrow(() -> notFound(event));
    released.accept(List.of(going));
    var flow = going.entry().flowId();
    var entry =
        watches.await(
            flow,
            ignored -> outbox.find(event).orElseThrow(),
            OutboxEntry::isSettled,
            request.beginWait(PATIENCE, Role.OPERATE, 0));
    return Response.json(entry.isSettled() ? 200 : 202, ProducerJson.entry(entry));
  }

  private static RequestRejected notFound(EventId event) {
    return new RequestRejected(
        ProblemCode.NOT_FOUND.problem(
            "event %s is not in the outbox; if it is archived, GET /outbox?flow_id= lists it, and if it was deleted by retention or erasure, GET /flows/{flow_id} shows its flow's base"
                .formatted(event)));
  }

  private Response list(Request request) {
    var query = request.query();
    var paging = Paging.of("outbox", query);
    var filter = new Outbox.Filter(HttpQueries.flow(query), which(query));
    var found =
        paging.isBySeq()
            ? outbox.listBySeq(filter.flow().orElseThrow(), paging.afterPosition(), paging.toRead())
            : outbox.list(filter, paging.afterPosition(), paging.toRead());
    return paging.answer(
        found,
        ProducerJson::entry,
        entry -> paging.keyOf(entry.position(), entry.seq()),
        OutboxEntry::body);
  }

  private static Which which(Map<String, String> query) {
    var accepted = query.get("accepted");
    var delivery = query.get("delivery");
    if (accepted != null && delivery != null) {
      throw Request.invalid("delivery", "must not be given together with accepted");
    }
    if (delivery != null && !delivery.equals("quarantined")) {
      throw Request.invalid("delivery", "must be quarantined; otherwise filter with accepted");
    }
    return switch (accepted) {
      case null -> delivery == null ? Which.ALL : Which.QUARANTINED;
      case "true" -> Which.ACCEPTED;
      case "false" -> Which.TO_SEND;
      default -> throw Request.invalid("accepted", "must be true or false");
    };
  }

  private Response listActs(Request request) {
    var paging = Paging.of("acts", request.query());
    var found =
        outbox.redeliveries(
            HttpQueries.flow(request.query()), paging.beforePosition(), paging.toRead());
    return paging.answer(found, ProducerJson::act, act -> Long.toString(act.position()));
  }
}
