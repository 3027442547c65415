package dev.inorder.producer.relay;

import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.producer.api.ProducerJson;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Relays offer their consumer, and only the paired one's receipts and progress count. */
public record PairingRoutes(PairingStore pairings, SourceId source) {
  private static final String CONSUMER = "consumer";
  private static final Predicate<String> IS_ID =
      Pattern.compile("[A-Za-z0-9._-]{1,64}").asMatchPredicate();
  private static final String ID_RULE = "must be 1 to 64 characters of A-Z a-z 0-9 . _ -";
  private static final Predicate<String> IS_ADDRESS =
      Pattern.compile("[!-~]{1,300}").asMatchPredicate();
  private static final String ADDRESS_RULE = "must be 1 to 300 visible ASCII characters";

  public List<Route> routes() {
    return List.of(Route.post(Role.RELAY, "/outbox/pairing", this::offer));
  }

  /** The same route with {@code ?consumer=}, which must name the paired consumer if it is given. */
  public Route fenced(Route route) {
    return route.with(CONSUMER, route.endpoint()).onlyAfter(this::requirePaired);
  }

  private void requirePaired(Request request) {
    var id = request.query().get(CONSUMER);
    if (id == null) {
      return;
    }
    if (!IS_ID.test(id)) {
      throw Request.invalid(CONSUMER, ID_RULE);
    }
    if (pairings.isPaired(id)) {
      return;
    }
    var pairing = pairings.current();
    if (pairing.statusOf(id) != Pairing.Status.PAIRED) {
      throw new RequestRejected(
          new Problem(409, "another_consumer", "Another consumer", pairing.refusal(id)));
    }
  }

  private Response offer(Request request) {
    var offer = read(request);
    var pairing = pairings.offer(offer);
    var body = ProducerJson.object().put("source", source.value());
    offer
        .consumer()
        .or(offer::previous)
        .ifPresent(id -> {
          var status = pairing.statusOf(id);
          body.put("result", status.word());
          if (status == Pairing.Status.REFUSED) {
            body.put("detail", pairing.refusal(id));
          }
        });
    return Response.json(200, body);
  }

  private static Pairing.Offer read(Request request) {
    var fields = JsonRequests.fields(request, Set.of("address", CONSUMER, "previous"));
    var address = JsonRequests.text(fields, "address", ADDRESS_RULE, IS_ADDRESS);
    var consumer = JsonRequests.optionalText(fields, CONSUMER, ID_RULE, IS_ID);
    var previous = JsonRequests.optionalText(fields, "previous", ID_RULE, IS_ID);
    return new Pairing.Offer(JsonRequests.require(fields, address), consumer, previous);
  }
}
