package dev.inorder.flowtypes;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.EventId;
import dev.inorder.event.Fields;
import dev.inorder.event.Intervention;
import dev.inorder.event.Signature;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the routes for an operator's intervention have in common in both services. */
public final class HttpInterventions {
  private HttpInterventions() {}

  /** The members of a request: the common ones and some of the route's own. */
  public static Set<String> members(String... own) {
    return Stream.concat(Stream.of("actor", "reason", "dry_run"), Stream.of(own)).collect(toSet());
  }

  /** The event that the path names. */
  public static EventId eventId(Request request) {
    return EventId.parse(request.path("event_id"))
        .orElseThrow(() -> Request.invalid("event_id", EventId.RULE));
  }

  /** Who asks and why, from a body that has nothing else. */
  public static Signature signature(Request request) {
    var fields = JsonRequests.fields(request, Set.of("actor", "reason"));
    return JsonRequests.require(fields, Signature.read(fields));
  }

  /** Refuses the request if any of its fields is at fault. */
  public static Intervention read(Fields fields) {
    return JsonRequests.require(fields, Intervention.read(fields));
  }

  /** The refusal of an action that would repeat or drop events, and that lacks {@code force}. */
  public static Response unconfirmed(String consequence) {
    return new Problem(
            409,
            "confirmation_required",
            "Confirmation required",
            consequence
                + "; to confirm, add --yes to the command, or \"force\":true to the request")
        .answer();
  }

  public static Response answer(EventId id, Intervention request, Intervention.Outcome outcome) {
    return answer(
        request,
        outcome,
        () ->
            ProblemCode.NOT_FOUND
                .problem("event " + id + " does not exist, is archived or was deleted")
                .answer());
  }

  public static Response answer(
      Intervention request, Intervention.Outcome outcome, Supplier<Response> notFound) {
    return switch (outcome) {
      case Intervention.NotFound ignored -> notFound.get();
      case Intervention.NotApplicable(var code, var detail) ->
          new Problem(409, code, "The action does not apply to this event", detail).answer();
      case Intervention.Done(var result, var event, var detail) ->
          Response.json(
              200,
              HttpEventBodies.ids(event)
                  .put("result", result)
                  .put("dry_run", request.isDryRun())
                  .put("detail", detail));
    };
  }
}
