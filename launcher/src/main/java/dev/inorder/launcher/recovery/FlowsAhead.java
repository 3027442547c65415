package dev.inorder.launcher.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.BiConsumer;

/**
 * Finds the flows of which a consumer has applied more than the producer has, by merging their two
 * lists. Both are in the order of the flow IDs' UTF-8 bytes.
 */
final class FlowsAhead {
  private final Iterator<JsonNode> flows;
  private JsonNode flow = MissingNode.getInstance();

  private FlowsAhead(Server producer) {
    this.flows = producer.items(new Query("/flows")).iterator();
  }

  /** Passes each such flow's projection, and the producer's flow, which may be a missing node. */
  static void forEach(Server producer, Holder holder, BiConsumer<JsonNode, JsonNode> action) {
    var committed = new FlowsAhead(producer);
    var projections = new Query("/projection").with("source", holder.source());
    for (var projection : holder.consumer().items(projections)) {
      var flow = committed.find(projection.path("flow_id").asText());
      if (projection.path("last_seq").asLong() > flow.path("seq").asLong()) {
        action.accept(projection, flow);
      }
    }
  }

  private JsonNode find(String wanted) {
    while (Arrays.compareUnsigned(id().getBytes(UTF_8), wanted.getBytes(UTF_8)) < 0
        && flows.hasNext()) {
      flow = flows.next();
    }
    return id().equals(wanted) ? flow : MissingNode.getInstance();
  }

  private String id() {
    return flow.path("flow_id").asText();
  }
}
