package dev.inorder.spring.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.nodeapi.StartedNode.Part;
import dev.inorder.nodeapi.StartedNode.Reply;
import java.net.URLEncoder;
import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpoint;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.lang.Nullable;

/**
 * The Actuator endpoint {@code inorder}, which lists stalled and missed events and acts on them.
 */
@WebEndpoint(id = "inorder", defaultAccess = Access.READ_ONLY)
final class InorderEndpoint {
  private static final String ACCESS = "management.endpoint.inorder.access";

  private final ObjectProvider<EmbeddedNode> embedded;

  /** An application's default for all endpoints must not open these actions with an upgrade. */
  private final boolean hasActions;

  InorderEndpoint(ObjectProvider<EmbeddedNode> embedded, Environment environment) {
    hasActions =
        Binder.get(environment).bind(ACCESS, Access.class).orElse(Access.READ_ONLY)
            == Access.UNRESTRICTED;
    this.embedded = embedded;
  }

  @ReadOperation
  WebEndpointResponse<Object> report() {
    return respond(node -> {
      try {
        var report = new NodeReport(node).read();
        embedded.getObject().unreadDatabases().forEach(report.putArray("unread_databases")::add);
        return new Reply(200, report.toString());
      } catch (NodeReport.Failed e) {
        return e.reply;
      }
    });
  }

  /**
   * Takes the members of the consumer's API. Actuator ignores unknown ones, so those that limit an
   * action have both spellings, and a replay covers only the missed events by default.
   */
  @WriteOperation
  @SuppressWarnings("deprecation") // Spring Boot 3.5 does not know JSpecify's annotation.
  WebEndpointResponse<Object> act(
      @Selector String subscription,
      @Selector String action,
      SecurityContext security,
      @Nullable String reason,
      @Nullable String actor,
      @Nullable String source,
      @Nullable String flow_id,
      @Nullable String flowId,
      @Nullable Long seq,
      @Nullable String kinds,
      @Nullable Boolean missed,
      @Nullable Long events,
      @Nullable Boolean force,
      @Nullable Boolean dry_run,
      @Nullable Boolean dryRun) {
    if (!hasActions) {
      return refuse(403, "the actions need " + ACCESS + "=unrestricted");
    }
    var user = Optional.ofNullable(security.getPrincipal()).map(Principal::getName);
    var body =
        JsonNodeFactory.instance
            .objectNode()
            .put("actor", user.orElse(requireNonNullElse(actor, "actuator")))
            .put("reason", reason)
            .put("flow_id", flow_id == null ? flowId : flow_id)
            .put("seq", seq)
            .put("missed", missed)
            .put("events", events)
            .put("force", force)
            .put("dry_run", dry_run == null ? dryRun : dry_run);
    body.properties().removeIf(member -> member.getValue().isNull());
    Stream.ofNullable(kinds)
        .flatMap(all -> Stream.of(all.split(",", -1)))
        .forEach(kind -> body.withArrayProperty("kinds").add(kind.strip()));
    var path = "/subscriptions/" + encode(subscription);
    switch (action) {
      case "retry", "skip" -> {
        if (!body.has("flow_id") || (seq == null && action.equals("skip"))) {
          return refuse(400, "retry needs the flow_id of a failing event, and skip also its seq");
        }
        path += "/flows/" + encode(body.remove("flow_id").asText());
      }
      case "replay" -> body.put("missed", missed == null || missed);
      case "acknowledge", "pause", "resume" -> {}
      default -> {
        return refuse(404, "the actions are retry, skip, replay, acknowledge, pause and resume");
      }
    }
    var target =
        path
            + "/"
            + action
            + (source == null || source.isEmpty() ? "" : "?source=" + encode(source));
    return respond(node -> node.request(Part.CONSUMER, "POST", target, body.toString()));
  }

  private WebEndpointResponse<Object> respond(Function<StartedNode, Reply> request) {
    return embedded
        .getObject()
        .run()
        .map(run -> request.apply(run.node()))
        .map(reply ->
            new WebEndpointResponse<>(NodeReport.parse(reply.json(), Object.class), reply.status()))
        .orElseGet(() -> refuse(503, "the embedded node is not running"));
  }

  private static WebEndpointResponse<Object> refuse(int status, String detail) {
    return new WebEndpointResponse<>(Map.of("status", status, "detail", detail), status);
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }
}
