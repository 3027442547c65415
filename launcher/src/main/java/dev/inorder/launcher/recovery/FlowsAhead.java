package dev.inorder.launcher.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.ObjLongConsumer;

/**
 * Finds the flows of which a consumer has applied more than the producer has, by merging their two
 * lists. Both are in the order of the flow IDs' UTF-8 bytes.
 */
final class FlowsAhead {
  private final Iterator<JsonNode> pages;
  private Iterator<JsonNode> flows = Collections.emptyIterator();
  private String flow = "";
  private long seq;

  private FlowsAhead(Server producer) {
    this.pages = producer.pages(new Query("/flows"), Long.MAX_VALUE).iterator();
  }

  /** Passes each such flow's projection, and the producer's seq. */
  static void forEach(Server producer, Holder holder, ObjLongConsumer<JsonNode> action) {
    var committed = new FlowsAhead(producer);
    var projections = new Query("/projection").with("source", holder.source());
    for (var page : holder.consumer().pages(projections, Long.MAX_VALUE)) {
      for (var projection : page.path("items")) {
        long seq = committed.seqOf(projection.path("flow_id").asText());
        if (projection.path("last_seq").asLong() > seq) {
          action.accept(projection, seq);
        }
      }
    }
  }

  private long seqOf(String wanted) {
    while (Arrays.compareUnsigned(flow.getBytes(UTF_8), wanted.getBytes(UTF_8)) < 0 && hasNext()) {
      var next = flows.next();
      flow = next.path("flow_id").asText();
      seq = next.path("seq").asLong();
    }
    return flow.equals(wanted) ? seq : 0;
  }

  private boolean hasNext() {
    while (!flows.hasNext() && pages.hasNext()) {
      flows = pages.next().path("items").iterator();
    }
    return flows.hasNext();
  }
}
