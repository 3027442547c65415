package dev.inorder.producer.recovery;

import dev.inorder.event.EventReader;
import dev.inorder.event.Fields;
import dev.inorder.event.FlowId;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.event.ReceiveWord;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Acknowledge, repair and bulk retry. */
public record InterventionRoutes(OutboxInterventionStore outbox) {
  private static final Json NO_FILTER = Json.Members.NONE;

  public List<Route> routes() {
    return List.of(
        Route.post(Role.OPERATE, "/outbox/{event_id}/acknowledge", this::acknowledge),
        Route.post(Role.OPERATE, "/outbox/{event_id}/repair", this::repair),
        Route.post(Role.OPERATE, "/outbox/redeliver", this::retry));
  }

  private Response acknowledge(Request request) {
    var event = HttpInterventions.eventId(request);
    var intervention =
        HttpInterventions.read(JsonRequests.fields(request, HttpInterventions.members()));
    return HttpInterventions.answer(event, intervention, outbox.acknowledge(event, intervention));
  }

  private Response repair(Request request) {
    var id = HttpInterventions.eventId(request);
    var fields =
        JsonRequests.fields(request, Limits.TYPED_BODY_BYTES, HttpInterventions.members("event"));
    var given = fields.value("event");
    var intervention = HttpInterventions.read(fields);
    return switch (EventReader.read(given.orElseThrow())) {
      case EventReader.Reading.Read(var event) when event.eventId().equals(id) ->
          HttpInterventions.answer(id, intervention, outbox.repair(event, intervention));
      case EventReader.Reading.Read ignored ->
          throw Request.invalid("event_id", "must be the same in the path and in the event");
      case EventReader.Reading.NotAnEvent(var faults) ->
          JsonRequests.invalid(faults.stream().map(fault -> fault.within("/event")).toList())
              .answer();
    };
  }

  private Response retry(Request request) {
    var fields = JsonRequests.fields(request, HttpInterventions.members("filter", "after"));
    var filter = filter(fields);
    var intervention = HttpInterventions.read(fields);
    var retried = outbox.retry(filter, intervention);
    var body = ProducerJson.object().put("dry_run", intervention.isDryRun());
    var items = body.putArray("items");
    retried.forEach(event ->
        items
            .addObject()
            .put("event_id", event.eventId().value())
            .put("flow_id", event.flowId().value())
            .put("seq", event.seq())
            .put("reason", event.reason()));
    if (retried.size() == OutboxInterventionStore.RETRY_LIMIT) {
      body.put("next", retried.getLast().eventId().value());
    }
    return Response.json(200, body);
  }

  private static OperatorAction.RetryFilter filter(Fields body) {
    var fields =
        Fields.of(
            body.has("filter") ? body.value("filter").orElse(NO_FILTER) : NO_FILTER,
            Set.of("reason", "type", "starts_with"));
    var filter =
        new OperatorAction.RetryFilter(
            fields.has("reason") ? fields.word("reason", ReceiveWord.class) : Optional.empty(),
            JsonRequests.optionalText(fields, "type", FlowType.NAME_RULE, FlowType::isName),
            JsonRequests.optionalText(
                    fields,
                    "starts_with",
                    FlowId.RULE,
                    prefix -> "..".startsWith(prefix) || FlowId.parse(prefix).isPresent())
                .orElse(""),
            body.has("after") ? body.eventId("after") : Optional.empty());
    fields.faults().forEach(fault -> body.fault(fault.within("/filter")));
    return filter;
  }
}
