package dev.inorder.consumer.source;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Tells relays which consumer this is, and refuses their requests for another one. */
public final class IdentityRoutes {
  private static final String CONSUMER = "consumer";
  private static final Set<String> FENCED =
      Set.of("POST /inbox", "POST /inbox/batch", "GET /progress");

  private final Supplier<String> id;

  /** Saves deliveries a read. */
  private volatile String lastRead = "";

  public IdentityRoutes(Supplier<String> id) {
    this.id = id;
  }

  /** Adds its route to the others, and {@code ?consumer=} to those that relays use. */
  public List<Route> around(Stream<Route> others) {
    var own =
        Route.get(
            Role.READ,
            "/progress/consumer",
            ignored -> Response.json(200, ConsumerJson.object().put(CONSUMER, read())));
    return Stream.concat(others.map(this::fenced), Stream.of(own)).toList();
  }

  private Route fenced(Route route) {
    return FENCED.contains(route.method() + " " + route.path())
        ? route.with(CONSUMER, route.endpoint()).onlyAfter(this::requireOwn)
        : route;
  }

  private void requireOwn(Request request) {
    var meant = request.query().get(CONSUMER);
    if (meant == null || (!meant.isEmpty() && meant.equals(lastRead))) {
      return;
    }
    var own = read();
    if (!meant.equals(own)) {
      var detail = "the request is for another consumer, and this is consumer " + own;
      throw new RequestRejected(
          new Problem(
              409, "another_consumer", "Another consumer", detail + "; nothing was written"));
    }
  }

  private String read() {
    var own = id.get();
    lastRead = own;
    return own;
  }
}
