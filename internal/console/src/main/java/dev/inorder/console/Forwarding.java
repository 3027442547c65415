package dev.inorder.console;

import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Hands requests of the page on to a service, and its answers back as they are. What is not listed
 * here cannot be asked by this way.
 */
record Forwarding(String service, Backend side) {
  static List<Route> toProducer(Backend side) {
    var to = new Forwarding("producer", side);
    return List.of(
        to.get("/health/ready"),
        to.get("/access"),
        to.get("/overview", "show", "type", "starts_with", "limit"),
        to.get("/epoch"),
        to.get("/flow-types"),
        to.get("/timeline", "limit"),
        to.get("/flows/{flow_id}"),
        to.get("/flows/{flow_id}/explain"),
        to.get("/outbox", "flow_id", "after_seq", "limit", "cursor"),
        to.get("/acts", "flow_id", "limit", "cursor"),
        to.get("/retention"),
        to.get("/readers"),
        to.get("/readers/{name}"),
        to.act(Role.OPERATE, "DELETE", "/readers/{name}"),
        to.act(Role.WRITE, "POST", "/flows/{flow_id}/advance"),
        to.act(Role.OPERATE, "POST", "/flows/{flow_id}/erase"),
        to.act(Role.OPERATE, "POST", "/outbox/redeliver"),
        to.act(Role.OPERATE, "POST", "/outbox/{event_id}/acknowledge"),
        to.act(Role.OPERATE, "POST", "/outbox/{event_id}/redeliver"));
  }

  static List<Route> toConsumer(Backend side) {
    var to = new Forwarding("consumer", side);
    var shared =
        Stream.of(
            to.get("/health/ready"),
            to.get("/access"),
            to.get("/sources"),
            to.get("/upstreams"),
            to.get("/subscriptions"),
            to.get("/missed"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/pause"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/resume"));
    var perSource =
        Stream.of(
            to.get("/overview"),
            to.get("/schemas"),
            to.get("/retention"),
            to.get("/flow-types"),
            to.get("/parked", "limit", "cursor"),
            to.get("/parked/{flow_id}"),
            to.act(Role.OPERATE, "POST", "/parked/{flow_id}/acknowledge"),
            to.get(
                "/projection",
                "flow_id",
                "progress",
                "type",
                "starts_with",
                "with",
                "limit",
                "cursor"),
            to.get("/projection/{flow_id}"),
            to.get("/inbox", "flow_id", "after_seq", "limit", "cursor"),
            to.get("/inbox/{event_id}"),
            to.get("/effects", "flow_id", "after_seq", "limit", "cursor"),
            to.get("/acts", "flow_id", "limit", "cursor"),
            to.get("/evicted", "flow_id", "limit", "cursor"),
            to.get("/subscriptions/{name}/flows", "limit", "cursor"),
            to.get("/subscriptions/{name}/errors"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/retry"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/skip"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/replay"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/cancel"),
            to.act(Role.OPERATE, "POST", "/subscriptions/{name}/acknowledge"),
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
    return route(Role.READ, "GET", path, Set.of(parameters));
  }

  private Route act(Role role, String method, String path) {
    return route(role, method, path, Set.of());
  }

  private Route route(Role role, String method, String path, Set<String> parameters) {
    Route.Endpoint endpoint =
        request -> side.forward(method, path, request).with("X-Content-Type-Options", "nosniff");
    var address = "/console/api/" + service + path;
    return new Route(role, method, address, parameters, endpoint, Optional.empty());
  }
}
