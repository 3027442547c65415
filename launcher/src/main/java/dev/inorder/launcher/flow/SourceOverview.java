package dev.inorder.launcher.flow;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.network.NetworkText;
import dev.inorder.launcher.subscription.SubscriptionText;
import dev.inorder.launcher.terminal.Output;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One of the consumer's sources at a glance, with the filters of {@code ./inorder flow}. */
record SourceOverview(
    Servers servers, String source, Optional<String> type, String prefix, int limit) {
  void print(Optional<String> show, Output output) {
    var progress = progress(show.orElse("all"));
    var json = (ObjectNode) servers.consumer().get(new Query("/overview").with("source", source));
    var text = new NetworkText(output.terminal());
    List<String> lines = new ArrayList<>();
    lines.add(
        "events: %,d accepted, %,d applied"
            .formatted(json.at("/events/accepted").asLong(), json.at("/events/applied").asLong()));
    lines.add(
        "flows: %,d blocked, %,d with a gap"
            .formatted(json.at("/flows/blocked").asLong(), json.at("/flows/gap").asLong()));
    var subscriptions = servers.consumer().get(new Query("/subscriptions"));
    lines.addAll(SubscriptionText.needingAttention(subscriptions.path("items")));
    servers
        .upstream(source)
        .ifPresent(upstream -> {
          var parked = matching(List.of(new Query("/parked")));
          json.set("upstream", upstream);
          json.putArray("parked").addAll(parked);
          lines.addAll(text.upstreams(List.of(upstream)));
          lines.addAll(text.parked(parked, servers.optionsFor(source)));
        });
    var flows =
        matching(
            progress.stream()
                .map(each -> new Query("/projection").with("progress", each).with("type", type))
                .toList());
    json.put("source", source).putArray("items").addAll(flows);
    lines.addAll(
        ProjectionCommand.table().add(flows).linesOr("No matching flows.", output.terminal()));
    if (flows.size() == limit) {
      lines.add("Stopped at --limit %d.".formatted(limit));
    }
    output.print(json, () -> lines);
  }

  private static List<String> progress(String show) {
    return switch (show) {
      case "all" -> List.of("blocked", "gap", "ready", "idle");
      case "attention" -> List.of("blocked", "gap");
      case "blocked", "gap" -> List.of(show);
      case "to_apply" -> List.of("ready");
      default ->
          throw wrongUse("with --source, --show must be attention, to_apply, gap or blocked");
    };
  }

  private List<JsonNode> matching(List<Query> lists) {
    List<JsonNode> flows = new ArrayList<>();
    for (var list : lists) {
      var items = servers.consumer().items(list.with("source", source)).iterator();
      while (flows.size() < limit && items.hasNext()) {
        var flow = items.next();
        if (flow.path("flow_id").asText().startsWith(prefix)) {
          flows.add(flow);
        }
      }
    }
    return flows;
  }
}
