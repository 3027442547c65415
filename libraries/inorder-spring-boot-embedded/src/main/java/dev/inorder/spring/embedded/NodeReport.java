package dev.inorder.spring.embedded;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.nodeapi.StartedNode;
import dev.inorder.nodeapi.StartedNode.Part;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Function;

/** Gathers what is stalled, missed or skipped from the node's HTTP API, across all sources. */
record NodeReport(StartedNode node) {
  /** Flows that are listed for each source, and for each cause or subscription. */
  private static final int LISTED_FLOWS = 100;

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The node has refused a request or failed. */
  static final class Failed extends RuntimeException {
    final transient StartedNode.Reply reply;

    Failed(StartedNode.Reply reply) {
      this.reply = reply;
    }
  }

  ObjectNode read() {
    var report = JSON.createObjectNode();
    report.putArray("stalled");
    report.putArray("skipped");
    report.put("more_stalled", false).putArray("unusable_sources");
    report.set("missed", get(Part.CONSUMER, "/missed").path("items"));
    report.set("subscriptions", get(Part.CONSUMER, "/subscriptions").path("items"));
    report.set("upstreams", get(Part.CONSUMER, "/upstreams").path("items"));
    report.set("readers", get(Part.PRODUCER, "/readers").path("items"));
    for (var source : get(Part.CONSUMER, "/sources").path("sources")) {
      if (source.has("error")) {
        report.withArrayProperty("unusable_sources").add(source);
      } else {
        addStalled(report, source.path("name").asText(source.path("source").asText()));
      }
    }
    return report;
  }

  private void addStalled(ObjectNode report, String source) {
    var query = "?limit=" + LISTED_FLOWS + (source.isEmpty() ? "" : "&source=" + source);
    Function<String, ObjectNode> label =
        cause -> JSON.createObjectNode().put("cause", cause).put("source", source);
    for (var subscription : report.path("subscriptions")) {
      var name = subscription.path("name").asText();
      if (subscription.path("failing_flows").asLong() > 0) {
        add(
            report,
            label.apply("failing").put("subscription", name),
            "/subscriptions/" + name + "/flows" + query);
      }
      if (subscription.has("skipped")) {
        for (var skip :
            get(Part.CONSUMER, "/subscriptions/" + name + "/skipped" + query).path("items")) {
          report.withArrayProperty("skipped").add(((ObjectNode) skip).put("subscription", name));
        }
      }
    }
    add(report, label.apply("blocked"), "/projection" + query + "&progress=blocked");
    add(report, label.apply("gap"), "/projection" + query + "&progress=gap");
    add(report, label.apply("parked"), "/parked" + query);
  }

  private void add(ObjectNode report, ObjectNode label, String target) {
    var page = get(Part.CONSUMER, target);
    for (var flow : page.path("items")) {
      // A flow's data and base are made of payloads, which monitoring must not show.
      ((ObjectNode) flow).remove(List.of("data", "base"));
      report
          .withArrayProperty("stalled")
          .add(label.deepCopy().<ObjectNode>setAll((ObjectNode) flow));
    }
    if (page.hasNonNull("next_cursor")) {
      report.put("more_stalled", true);
    }
  }

  private JsonNode get(Part part, String target) {
    var reply = node.request(part, "GET", target, "");
    if (reply.status() != 200) {
      throw new Failed(reply);
    }
    return parse(reply.json(), JsonNode.class);
  }

  static <T> T parse(String json, Class<T> type) {
    try {
      return JSON.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
