package dev.inorder.consumer.source;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.event.Mark;
import dev.inorder.event.SourceId;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The producers whose events are taken: to look at, and to add one.
 *
 * @param origins those whose events are taken
 * @param adding takes the events of one more from now on; adding it again does nothing
 */
public record SourceRoutes(Supplier<List<Listed>> origins, Consumer<SourceId> adding) {
  /** The parameter that says which source is meant. */
  public static final String SOURCE = "source";

  /**
   * A source in the list.
   *
   * @param key its name or ID, if it has a database beside the first
   * @param error why its database cannot be used
   */
  public record Listed(
      Optional<String> key,
      Optional<SourceId> source,
      Optional<Mark> mark,
      Optional<String> error) {
    public static Listed of(Optional<String> key, OriginStore origin) {
      return new Listed(key, origin.source(), origin.latest(), Optional.empty());
    }

    public static Listed unusable(String source, String cause) {
      return new Listed(
          Optional.of(source), SourceId.parse(source), Optional.empty(), Optional.of(cause));
    }
  }

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/sources", ignored -> list()),
        Route.put(Role.OPERATE, "/sources/{source}", this::add));
  }

  /** The refusal of events whose source is none of ours. */
  public static RequestRejected unknown(String why) {
    var detail = why + "; nothing was written";
    return new RequestRejected(new Problem(403, "unknown_source", "Unknown source", detail));
  }

  /** The refusal of a request for a source whose database cannot be opened or created. */
  public static RequestRejected unusable(String source, String cause) {
    return new RequestRejected(
        ProblemCode.STORAGE_UNAVAILABLE.problem(
            "source %s is unusable: %s".formatted(source, cause)));
  }

  /** The source that the request's parameter names by its ID, if it does. */
  public static Optional<SourceId> source(Request request) {
    return Optional.ofNullable(request.query().get(SOURCE)).flatMap(SourceId::parse);
  }

  private static SourceId parse(String text) {
    return SourceId.parse(text).orElseThrow(() -> Request.invalid("source", SourceId.RULE));
  }

  private Response list() {
    var body = ConsumerJson.object();
    var items = body.putArray("sources");
    origins.get().forEach(origin -> items.add(item(origin)));
    return Response.json(200, body);
  }

  private Response add(Request request) {
    var source = parse(request.path("source"));
    adding.accept(source);
    return Response.json(200, ConsumerJson.object().put("source", source.value()));
  }

  private static ObjectNode item(Listed origin) {
    var item = ConsumerJson.object();
    origin
        .key
        .filter(key -> SourceId.parse(key).isEmpty())
        .ifPresent(name -> item.put("name", name));
    origin.source().ifPresent(source -> item.put("source", source.value()));
    origin.mark.ifPresent(mark -> item.put("mark", mark.toString()));
    origin.error.ifPresent(cause -> item.put("error", cause));
    return item;
  }
}
