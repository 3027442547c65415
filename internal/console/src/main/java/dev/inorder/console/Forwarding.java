package dev.inorder.console;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hands requests of the page on to a service, and its answers back as they are. What is not listed
 * here cannot be asked by this way.
 */
record Forwarding(String service, ServiceClient side) {
  /** Longer than a service waits for what comes of a redelivery. */
  private static final Duration LONGEST = Duration.ofSeconds(8);

  private static final int BAD_GATEWAY = 502;
  private static final Pattern NAME = Pattern.compile("\\{([a-z_]+)}");

  static List<Route> toProducer(ServiceClient side) {
    var to = new Forwarding("producer", side);
    return List.of(
        to.get("/health/ready"),
        to.get("/overview", "show", "type", "starts_with", "limit"),
        to.get("/epoch"),
        to.get("/flow-types"),
        to.get("/timeline", "limit"),
        to.get("/flows/{flow_id}"),
        to.get("/flows/{flow_id}/explain"),
        to.get("/outbox", "flow_id", "after_seq", "limit", "cursor"),
        to.get("/acts", "flow_id", "limit", "cursor"),
        to.act(Role.WRITE, "POST", "/flows/{flow_id}/advance"),
        to.act(Role.OPERATE, "POST", "/outbox/redeliver"),
        to.act(Role.OPERATE, "POST", "/outbox/{event_id}/acknowledge"),
        to.act(Role.OPERATE, "POST", "/outbox/{event_id}/redeliver"));
  }

  static List<Route> toConsumer(ServiceClient side) {
    var to = new Forwarding("consumer", side);
    var shared =
        Stream.of(
            to.get("/health/ready"),
            to.get("/sources"),
            to.get("/subscriptions"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/pause"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/resume"));
    var perSource =
        Stream.of(
            to.get("/overview"),
            to.get("/schemas"),
            to.get("/projection/{flow_id}"),
            to.get("/inbox", "flow_id", "after_seq", "limit", "cursor"),
            to.get("/inbox/{event_id}"),
            to.get("/effects", "flow_id", "after_seq", "limit", "cursor"),
            to.get("/acts", "flow_id", "limit", "cursor"),
            to.get("/evicted", "flow_id", "limit", "cursor"),
            to.get("/subscriptions/{name}/flows", "limit", "cursor"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/flows/{flow_id}/retry"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/flows/{flow_id}/skip"),
            to.act(Role.OPERATE, "POST", "/inbox/{event_id}/void"),
            to.act(Role.OPERATE, "POST", "/inbox/{event_id}/evict"),
            to.act(Role.OPERATE, "POST", "/projection/{flow_id}/apply"),
            to.act(Role.OPERATE, "PUT", "/schemas/{schema}"));
    return Stream.concat(shared, perSource.map(route -> route.with("source", route.endpoint())))
        .toList();
  }

  private Route get(String path, String... parameters) {
    return Route.get(
        Role.READ,
        address(path),
        Set.of(parameters),
        request -> answer(() -> asked(request).get(path(path, request) + query(request), LONGEST)));
  }

  private Route act(Role role, String method, String path) {
    int limit = path.endsWith("/advance") ? Limits.TYPED_BODY_BYTES : Limits.BODY_BYTES;
    Route.Endpoint endpoint =
        request -> {
          byte[] body = request.json(limit);
          var target = path(path, request) + (request.query().isEmpty() ? "" : query(request));
          return answer(() -> asked(request).send(method, target, body, LONGEST));
        };
    return method.equals("PUT")
        ? Route.put(role, address(path), endpoint)
        : Route.post(role, address(path), endpoint);
  }

  /** With the rights of whoever asks. */
  private ServiceClient asked(Request request) {
    return side.as(request.header("Authorization"));
  }

  private String address(String path) {
    return "/console/api/" + service + path;
  }

  private Response answer(Supplier<Reply> asked) {
    try {
      var reply = asked.get();
      reply.json();
      if (reply.status() == ProblemCode.UNAUTHORIZED.status()) {
        // Its own header, by which a browser asks for the token, does not come through.
        var why = "the " + service + " requires a valid token";
        return ProblemCode.UNAUTHORIZED.problem(why).answer();
      }
      return Response.text(reply.status(), reply.type(), reply.text())
          .with("X-Content-Type-Options", "nosniff");
    } catch (PeerFailed e) {
      var title = "The " + service + " is unreachable";
      var why = String.valueOf(e.getMessage());
      return new Problem(BAD_GATEWAY, "no_answer", title, why).answer();
    }
  }

  /** The same path at the service, without the slash that its address ends with. */
  private static String path(String path, Request request) {
    return NAME.matcher(path.substring(1)).replaceAll(name -> id(name.group(1), request));
  }

  /** An encoded id is one path segment, and never a dot segment, so it leads to no other path. */
  private static String id(String name, Request request) {
    return FlowId.parse(request.path(name))
        .map(FlowId::encoded)
        .orElseThrow(() -> Request.invalid(name, FlowId.RULE));
  }

  private static String query(Request request) {
    return request.query().entrySet().stream()
        .map(given -> given.getKey() + "=" + encode(given.getValue(), UTF_8))
        .collect(joining("&", "?", ""));
  }
}
