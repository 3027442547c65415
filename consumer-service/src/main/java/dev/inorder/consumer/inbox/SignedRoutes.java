package dev.inorder.consumer.inbox;

import dev.inorder.event.CloudEvent;
import dev.inorder.event.Limits;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Takes deliveries from those alone who know a secret.
 *
 * @param secrets those that count at each moment; without any, deliveries need no seal
 */
public record SignedRoutes(Optional<Supplier<List<SealingSecret>>> secrets, InstantSource clock) {

  /**
   * The same route, which looks at the seal before anything else where it is one for deliveries:
   * even the source that they name is kept.
   */
  public Route protect(Route route) {
    if (secrets.isEmpty() || route.role() != Role.RELAY) {
      return route;
    }
    int limit = route.path().endsWith("/batch") ? Limits.BATCH_BYTES : Limits.TYPED_BODY_BYTES;
    return route.onlyAfter(request -> check(request, limit, secrets.get().get()));
  }

  private void check(Request request, int limit, List<SealingSecret> known) {
    if (InboxRoutes.isBinaryCloudEvent(request)) {
      throw new RequestRejected(
          ProblemCode.UNAUTHORIZED.problem(
              "a signature does not cover ce- headers; send the CloudEvent in structured mode"));
    }
    byte[] body = request.jsonOf(CloudEvent.MEDIA_TYPE, limit).orElseGet(() -> request.json(limit));
    boolean holds =
        Seal.read(request::header)
            .filter(seal -> seal.holds(clock.instant(), request.queryText(), body, known))
            .isPresent();
    if (!holds) {
      var detail =
          "webhook-signature must be made with a secret in CONSUMER_SECRETS, and webhook-timestamp must be within %d minutes of the consumer's clock"
              .formatted(Seal.WINDOW.toMinutes());
      var hint = request.header("Content-Encoding").map(ignored -> "; sign the uncompressed body");
      throw new RequestRejected(ProblemCode.UNAUTHORIZED.problem(detail + hint.orElse("")));
    }
  }
}
