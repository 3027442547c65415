package dev.inorder.console;

import static java.net.URLEncoder.encode;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.inorder.event.FlowId;
import dev.inorder.event.Json;
import dev.inorder.event.Limits;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.Reply;
import dev.inorder.peer.ServiceClient;
import dev.inorder.peer.ServiceClient.Contact;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A service in another process. It sees the page's token, and never the contact's. */
final class HttpBackend implements Backend {
  /** Longer than a service waits for the outcome of a redelivery, or for news. */
  private static final Duration LONGEST = Duration.ofSeconds(8);

  private static final int BAD_GATEWAY = 502;
  private static final Pattern NAME = Pattern.compile("\\{([a-z_]+)}");

  private final String service;
  private final ServiceClient client;

  HttpBackend(String service, Contact contact) {
    this.service = service;
    this.client = new ServiceClient(contact.withoutToken());
  }

  @Override
  public Response forward(String method, String path, Request request) {
    try {
      var reply = send(method, path, request);
      reply.json();
      if (reply.status() == ProblemCode.UNAUTHORIZED.status()) {
        // Its own header, by which a browser asks for the token, does not come through.
        var why = "the " + service + " requires a valid token";
        return ProblemCode.UNAUTHORIZED.problem(why).answer();
      }
      return Response.text(reply.status(), reply.type(), reply.text());
    } catch (PeerFailed e) {
      var title = "The " + service + " is unreachable";
      var why = String.valueOf(e.getMessage());
      return new Problem(BAD_GATEWAY, "no_answer", title, why).answer();
    }
  }

  @Override
  public Optional<Json> read(String path, Map<String, String> query, Request page) {
    try {
      return as(page).get(path.substring(1) + query(query), LONGEST).requireOk(service).body();
    } catch (PeerFailed e) {
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    client.close();
  }

  private Reply send(String method, String path, Request request) {
    var target = path(path, request) + query(request.query());
    if (method.equals("GET")) {
      return as(request).get(target, LONGEST);
    }
    int limit = path.endsWith("/advance") ? Limits.TYPED_BODY_BYTES : Limits.BODY_BYTES;
    return as(request).send(method, target, request.json(limit), LONGEST);
  }

  private ServiceClient as(Request request) {
    return client.as(request.header("Authorization"));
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

  private static String query(Map<String, String> query) {
    return query.isEmpty()
        ? ""
        : query.entrySet().stream()
            .map(given -> given.getKey() + "=" + encode(given.getValue(), UTF_8))
            .collect(joining("&", "?", ""));
  }
}
