package dev.inorder.consumer.apply;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.store.OperatorActionStore;
import dev.inorder.event.Fields;
import dev.inorder.event.Limits;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Applying on request. */
public record ApplyRoutes(
    ManualApplier applying, OperatorActionStore actions, InstantSource clock) {
  private static final Set<String> MEMBERS = Set.of("max_steps");
  private static final Set<String> MEMBERS_FOR_ONE = Set.of("max_steps", "actor", "reason");

  /** What a body asks for. */
  private record ApplyRequest(int most, Optional<Signature> by) {}

  public List<Route> routes() {
    return List.of(
        Route.post(Role.OPERATE, "/projection/{flow_id}/apply", this::applyOne),
        Route.post(Role.OPERATE, "/apply", this::applyAll));
  }

  private Response applyOne(Request request) {
    var flow = HttpQueries.flowInPath(request);
    var asked = asked(request, MEMBERS_FOR_ONE, Signature::readIfGiven);
    // Before it is done, so that it is known also of a run that fails half way.
    asked.by().ifPresent(by -> actions.applying(flow, by, clock.instant()));
    return Response.json(200, ConsumerJson.run(applying.apply(flow, asked.most())));
  }

  private Response applyAll(Request request) {
    var asked = asked(request, MEMBERS, ignored -> Optional.empty());
    return Response.json(200, ConsumerJson.runOverAll(applying.applyAll(asked.most())));
  }

  private static ApplyRequest asked(
      Request request, Set<String> members, Function<Fields, Optional<Signature>> signature) {
    var body = request.optionalJson(Limits.BODY_BYTES);
    if (body.isEmpty()) {
      return new ApplyRequest(ManualApplier.MOST_STEPS, Optional.empty());
    }
    var fields = Fields.of(JsonRequests.parse(body.get()), members);
    long most = fields.has("max_steps") ? mostSteps(fields) : ManualApplier.MOST_STEPS;
    var by = signature.apply(fields);
    JsonRequests.requireNone(fields.faults());
    return new ApplyRequest(Math.toIntExact(most), by);
  }

  private static long mostSteps(Fields fields) {
    return JsonRequests.whole(fields, "max_steps", 1, ManualApplier.MOST_STEPS).orElse(0L);
  }
}
