package dev.inorder.consumer.upstream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Shows how the reading of each upstream goes. */
public record UpstreamRoutes(Optional<String> reader, Supplier<List<FeedPuller>> pullers) {
  public List<Route> routes() {
    return List.of(Route.get(Role.READ, "/upstreams", ignored -> list()));
  }

  private Response list() {
    var body = ConsumerJson.object();
    reader.ifPresent(name -> body.put("name", name));
    var items = body.putArray("items");
    pullers.get().forEach(puller -> items.add(json(puller)));
    return Response.json(200, body);
  }

  private static ObjectNode json(FeedPuller puller) {
    var upstream = puller.upstream();
    var status = puller.status();
    var contact = status.contact();
    var body = ConsumerJson.object().put("name", upstream.name());
    upstream.remote().ifPresent(remote -> body.put("url", remote.url().toString()));
    body.put("from", status.from().orElse(upstream.from()).word());
    new TreeSet<>(upstream.types()).forEach(type -> body.withArrayProperty("types").add(type));
    if (contact.at().isPresent() && contact.failure().isEmpty()) {
      puller.unknownTypes().forEach(type -> body.withArrayProperty("unknown_types").add(type));
    }
    status.source().ifPresent(source -> body.put("source", source.value()));
    body.put(
        "state",
        contact.failure().isPresent()
            ? "failing"
            : contact.at().isPresent() && status.isFetched() ? "reading" : "connecting");
    body.put("lag", contact.lag()).put("parked_flows", status.parkedFlows());
    body.put("blocked_flows", status.blockedFlows());
    contact.at().ifPresent(at -> body.put("last_contact", Timestamp.of(at)));
    contact
        .failure()
        .ifPresent(failure ->
            body.put("error", failure.message()).put("error_since", Timestamp.of(failure.since())));
    return body;
  }
}
