package dev.inorder.consumer.inspect;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import java.time.InstantSource;
import java.util.List;

/** The consumer at a glance. */
public record OverviewRoutes(OverviewStore overview, InstantSource clock) {

  public List<Route> routes() {
    return List.of(Route.get(Role.READ, "/overview", ignored -> look()));
  }

  private Response look() {
    var body = ConsumerJson.object().put("as_of", Timestamp.of(clock.instant()));
    var totals = overview.totals();
    var events = body.putObject("events");
    events
        .put("accepted", totals.accepted())
        .put("applied", totals.applied())
        .put("to_apply", totals.toApply());
    totals.oldestToApply().ifPresent(at -> events.put("oldest_to_apply", Timestamp.of(at)));
    body.putObject("flows").put("gap", totals.gapFlows()).put("blocked", totals.blockedFlows());
    return Response.json(200, body.put("counted_up_to", InboxTotals.COUNTED_UP_TO));
  }
}
