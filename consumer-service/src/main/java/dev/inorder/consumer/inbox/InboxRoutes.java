package dev.inorder.consumer.inbox;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.UnknownSource;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.event.CloudEvent;
import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.Event;
import dev.inorder.event.EventFields;
import dev.inorder.event.EventId;
import dev.inorder.event.EventReader;
import dev.inorder.event.Fields;
import dev.inorder.event.InboxState;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.HttpEventBodies;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Paging;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Receives events singly or in batches, and lists the inbox.
 *
 * @param received told of the outcomes of each request once they are on disk
 */
public record InboxRoutes(Inbox inbox, Received received) {
  /** A parameter for one event, so that a signature covers it, and a list in a batch. */
  private static final String COMMITTED_AT = "committed_at";

  private static final String CONFLICTS_BEFORE = "conflicts_before";
  private static final Set<String> BATCH =
      Set.of("events", "traceparents", COMMITTED_AT, CONFLICTS_BEFORE);
  private static final Set<String> LIST_PARAMETERS =
      Set.of("flow_id", "state", Paging.AFTER_SEQ, Paging.LIMIT, Paging.CURSOR);

  /** The latest place in the outbox that the events are from. */
  private static final String MARK = "mark";

  /** Hears what became of the events of a request, and which contexts and voids came with them. */
  @FunctionalInterface
  public interface Received {
    void told(
        List<ReceiveOutcome> outcomes, Map<EventId, EventContext> contexts, Set<Event> voided);
  }

  public List<Route> routes() {
    return List.of(
        Route.post(
            Role.RELAY, "/inbox", Set.of(MARK, COMMITTED_AT, CONFLICTS_BEFORE), this::receive),
        Route.post(Role.RELAY, "/inbox/batch", Set.of(MARK), this::receiveBatch),
        Route.get(Role.READ, "/inbox/{event_id}", this::show),
        Route.get(Role.READ, "/inbox", LIST_PARAMETERS, this::list));
  }

  private Response receive(Request request) {
    var trace = request.header(TraceParent.NAME).flatMap(TraceParent::parse);

    var outcomes =
        receive(
            List.of(read(request)),
            request,
            ignored -> new EventContext(trace, time(request, COMMITTED_AT)),
            ignored -> time(request, CONFLICTS_BEFORE));
    return ReceiveResponses.single(outcomes.getFirst());
  }

  private static DeliveredEvent read(Request request) {
    if (isBinaryCloudEvent(request)) {
      var body = request.body(EventFields.bodyLimit(request.header("ce-type").orElse("")));
      return new DeliveredEvent(CloudEvent.readBinary(request::header, body));
    }
    int limit = Limits.TYPED_BODY_BYTES;
    return request
        .jsonOf(CloudEvent.MEDIA_TYPE, limit)
        .map(body -> new DeliveredEvent(CloudEvent.read(HttpEventBodies.check(body, "type"))))
        .orElseGet(() -> DeliveredEvent.read(HttpEventBodies.check(request.json(limit), "kind")));
  }

  static boolean isBinaryCloudEvent(Request request) {
    return request.header("ce-specversion").isPresent()
        && request.jsonOf(CloudEvent.MEDIA_TYPE, Limits.TYPED_BODY_BYTES).isEmpty();
  }

  private Response receiveBatch(Request request) {
    var fields = JsonRequests.fields(request, Limits.BATCH_BYTES, BATCH);
    var elements = fields.elements("events", 1, Limits.BATCH_EVENTS);
    JsonRequests.requireNone(fields.faults());
    var readings =
        HttpEventBodies.readBatch(
            elements.orElseThrow(),
            DeliveredEvent::read,
            delivered -> delivered.event().map(Event::bytes).orElse(0));
    return ReceiveResponses.batch(
        receive(
            readings,
            request,
            at ->
                new EventContext(fields.trace("traceparents", at), time(fields, COMMITTED_AT, at)),
            at -> time(fields, CONFLICTS_BEFORE, at)));
  }

  /** Like a malformed trace context, a malformed time must not hold its event back. */
  private static Optional<Instant> time(Fields batch, String name, int at) {
    return batch.has(name)
            && batch.value(name).orElse(null) instanceof Json.Elements times
            && at < times.elements().size()
            && times.elements().get(at) instanceof Json.Text(var text)
        ? Timestamp.parse(text)
        : Optional.empty();
  }

  private static Optional<Instant> time(Request request, String name) {
    return Optional.ofNullable(request.query().get(name)).flatMap(Timestamp::parse);
  }

  /** A mark is a place in the outbox of somebody, who must be named. */
  private static Provenance from(
      Request request, Map<Event, Signature> voided, Map<EventId, Instant> conflictTimes) {
    var source = SourceRoutes.source(request);
    var mark =
        Optional.ofNullable(request.query().get(MARK))
            .map(text ->
                Mark.parse(text)
                    .filter(ignored -> source.isPresent())
                    .orElseThrow(() ->
                        Request.invalid(MARK, Mark.RULE + " and requires the source parameter")));
    return new Provenance(source, mark, voided, conflictTimes);
  }

  /** Receives those that are events together, and answers all in their order. */
  private List<ReceiveOutcome> receive(
      List<DeliveredEvent> readings,
      Request request,
      IntFunction<EventContext> contextAt,
      IntFunction<Optional<Instant>> conflictTimeAt) {
    List<Event> events = new ArrayList<>();
    Map<EventId, EventContext> contexts = new HashMap<>();
    Map<Event, Signature> voided = new LinkedHashMap<>();
    Map<EventId, Instant> conflictTimes = new HashMap<>();
    for (int i = 0; i < readings.size(); i++) {
      if (readings.get(i).reading() instanceof EventReader.Reading.Read(var event)) {
        events.add(event);
        readings.get(i).voided().ifPresent(by -> voided.put(event, by));
        contexts.putIfAbsent(event.eventId(), contextAt.apply(i));
        conflictTimeAt.apply(i).ifPresent(time -> conflictTimes.put(event.eventId(), time));
      }
    }
    var decided = keep(events, contexts, from(request, voided, conflictTimes)).iterator();
    List<ReceiveOutcome> answered = new ArrayList<>();
    for (var reading : readings) {
      answered.add(
          switch (reading.reading()) {
            case EventReader.Reading.Read ignored -> decided.next();
            case EventReader.Reading.NotAnEvent(var faults) ->
                new ReceiveOutcome.InvalidEvent(faults);
          });
    }
    received.told(answered, contexts, voided.keySet());
    return answered;
  }

  private List<ReceiveOutcome> keep(
      List<Event> events, Map<EventId, EventContext> contexts, Provenance from) {
    try {
      return events.isEmpty() ? List.of() : inbox.receive(events, contexts, from);
    } catch (UnknownSource e) {
      throw SourceRoutes.unknown(String.valueOf(e.getMessage()));
    }
  }

  private Response show(Request request) {
    var event = HttpInterventions.eventId(request);
    return inbox
        .find(event)
        .map(entry -> Response.json(200, ConsumerJson.entry(entry)))
        .orElseThrow(() ->
            new RequestRejected(
                ProblemCode.NOT_FOUND.problem(
                    "event %s is not in the inbox; if it is archived, GET /inbox?flow_id= lists it, and if it was deleted by retention or erasure, GET /projection/{flow_id} shows its flow's base"
                        .formatted(event))));
  }

  private Response list(Request request) {
    var query = request.query();
    var paging = Paging.of("inbox", query);
    var filter =
        new InboxEntry.Filter(
            HttpQueries.flow(query), HttpQueries.word(query, "state", InboxState.class));
    var found =
        paging.isBySeq()
            ? inbox.listBySeq(filter.flow().orElseThrow(), paging.afterPosition(), paging.toRead())
            : inbox.list(filter, paging.afterPosition(), paging.toRead());
    return paging.answer(
        found,
        ConsumerJson::entry,
        entry -> paging.keyOf(entry.position(), entry.seq()),
        InboxEntry::body);
  }
}
