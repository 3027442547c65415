package dev.inorder.consumer.apply;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.event.Limits;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.types.FlowType;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/**
 * Which schemas are decoded: to look at, and to decide.
 *
 * @param changed run once a decision is on disk
 */
public record SchemaRoutes(SchemaStore schemas, InstantSource clock, Runnable changed) {
  private static final Set<String> MEMBERS = Set.of("supported", "actor", "reason");

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/schemas", this::list),
        Route.put(Role.OPERATE, "/schemas/{schema}", this::decide));
  }

  private Response list(Request request) {
    var body = ConsumerJson.object();
    var items = body.putArray("schemas");
    schemas
        .all()
        .forEach((schema, support) ->
            items
                .addObject()
                .put("schema", schema)
                .put("supported", support.isSupported())
                .put("blocked_flows", support.blockedFlows()));
    return Response.json(200, body);
  }

  private Response decide(Request request) {
    int schema = schema(request.path("schema"));
    var fields = JsonRequests.fields(request, MEMBERS);
    var flag = fields.flag("supported");
    var by = Signature.readIfGiven(fields);
    JsonRequests.requireNone(fields.faults());
    boolean supported = flag.orElseThrow();
    schemas.support(schema, supported, by, clock.instant());
    changed.run();
    return Response.json(
        200, ConsumerJson.object().put("schema", schema).put("supported", supported));
  }

  private static int schema(String value) {
    if (!value.matches("[1-9][0-9]{0,4}") || Integer.parseInt(value) > Limits.LARGEST_SCHEMA) {
      throw Request.invalid("schema", "must be a number from 1 to " + Limits.LARGEST_SCHEMA);
    }
    int schema = Integer.parseInt(value);
    var known = FlowType.switchableSchemas();
    if (!known.contains(schema)) {
      throw new RequestRejected(
          ProblemCode.NOT_FOUND.problem(
              "schema %d is unknown; this consumer can decode schemas %s"
                  .formatted(schema, known)));
    }
    return schema;
  }
}
