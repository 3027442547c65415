package dev.inorder.producer.inspect;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.continuity.EpochRoutes;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.inspect.Overview.Selection;
import dev.inorder.producer.inspect.Overview.Show;
import dev.inorder.producer.inspect.Overview.Totals;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.relay.Dispatch;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** The producer at a glance. */
public record OverviewRoutes(
    Overview overview,
    Dispatch dispatch,
    RestoreDetector recovery,
    InstantSource clock,
    BiConsumer<ObjectNode, Dispatch> describeRelay) {
  private static final Set<String> PARAMETERS = Set.of("show", "starts_with", "limit", "type");
  private static final int DEFAULT_LIMIT = 50;
  private static final int LARGEST_LIMIT = 200;

  public List<Route> routes() {
    return List.of(Route.get(Role.READ, "/overview", PARAMETERS, this::look));
  }

  private Response look(Request request) {
    var selection = selection(request);
    var body = ProducerJson.object().put("as_of", Timestamp.of(clock.instant()));
    var seen = overview.look(selection);
    put(seen.totals(), body);
    describeRelay.accept(body.putObject("relay"), dispatch);
    recovery
        .epoch()
        .restored()
        .ifPresent(restored -> body.set("restored", EpochRoutes.restored(restored)));
    var items = body.putArray("items");
    seen.flows().forEach(flow -> items.add(item(flow)));
    return Response.json(200, body.put("more", seen.hasMore()));
  }

  private static void put(Totals totals, ObjectNode body) {
    var events = body.putObject("events");
    events.put("committed", totals.committed()).put("to_send", totals.toSend());
    totals.oldestToSend().ifPresent(at -> events.put("oldest_to_send", Timestamp.of(at)));
    body.putObject("flows")
        .put("quarantined", totals.quarantinedFlows())
        .put("gap", totals.gapFlows())
        .put("blocked", totals.blockedFlows());
    if (totals.unhandledFlows() > 0) {
      body.withObjectProperty("flows").put("unhandled", totals.unhandledFlows());
    }
    body.put("counted_up_to", Overview.COUNTED_UP_TO);
  }

  private ObjectNode item(FlowSituation situation) {
    var delivery = dispatch.delivery(situation.report().flow().id());
    var item = ProducerJson.report(situation.report());
    var explanation = Explanation.of(situation, delivery, recovery.epoch().restored());
    item.set("explain", FlowRoutes.explanationJson(explanation, delivery));
    return item;
  }

  private static Selection selection(Request request) {
    var show = HttpQueries.word(request.query(), "show", Show.class).orElse(Show.ALL);
    var beginning = request.query().getOrDefault("starts_with", "");
    if (!"..".startsWith(beginning) && FlowId.parse(beginning).isEmpty()) {
      throw Request.invalid("starts_with", FlowId.RULE);
    }
    int limit = request.whole("limit", 1, LARGEST_LIMIT).orElse(DEFAULT_LIMIT);
    return new Selection(show, beginning, limit, HttpQueries.type(request));
  }
}
