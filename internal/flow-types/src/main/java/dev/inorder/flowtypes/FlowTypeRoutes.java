package dev.inorder.flowtypes;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.types.FlowType;
import dev.inorder.types.FlowTypes;
import dev.inorder.types.InvalidFlowType;
import java.util.List;

/** Lists, shows and registers flow types. */
public record FlowTypeRoutes(FlowTypes types) {
  private static final String JSON = "application/json";

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/flow-types", ignored -> list()),
        Route.get(Role.READ, "/flow-types/{type}", this::show),
        Route.put(Role.OPERATE, "/flow-types/{type}", this::register));
  }

  private Response list() {
    return Response.text(
        200,
        JSON,
        types.list().stream().map(FlowType::json).collect(joining(",", "{\"items\":[", "]}")));
  }

  private Response show(Request request) {
    var name = HttpQueries.typeName(request.path("type"));
    return types
        .find(name)
        .map(type -> Response.text(200, JSON, type.json()))
        .orElseGet(() ->
            ProblemCode.NOT_FOUND.problem("flow type " + name + " is not registered").answer());
  }

  private Response register(Request request) {
    var name = HttpQueries.typeName(request.path("type"));
    var type = parse(request.body(FlowType.DEFINITION_BYTES));
    if (!type.name().equals(name)) {
      throw Request.invalid(
          "type", "is %s in the path, but %s in the definition".formatted(name, type.name()));
    }
    var outcome = types.register(type);
    var body =
        JsonNodeFactory.instance
            .objectNode()
            .put("result", outcome.result().word())
            .put("type", name)
            .put("detail", outcome.detail());
    return switch (outcome.result()) {
      case CREATED -> Response.json(201, body);
      case UPDATED, UNCHANGED, SUBSET -> Response.json(200, body);
      case INCOMPATIBLE ->
          new Problem(
                  409, "incompatible_flow_type", "Incompatible flow type change", outcome.detail())
              .answer();
      case TOO_MANY -> Problem.ofWhole(outcome.detail()).answer();
    };
  }

  private static FlowType parse(byte[] definition) {
    try {
      return FlowType.parse(definition);
    } catch (InvalidFlowType e) {
      throw new RequestRejected(Problem.ofWhole(String.valueOf(e.getMessage())));
    }
  }
}
