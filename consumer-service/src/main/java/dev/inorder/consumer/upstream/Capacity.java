package dev.inorder.consumer.upstream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.BehindFlowJson;
import dev.inorder.flowtypes.FeedLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The bytes that are left in a request, and the flows that its report may still list. */
final class Capacity {
  private int bytes;
  private int flows = FeedLimits.REPORTED_FLOWS;

  Capacity(int bytes) {
    this.bytes = bytes;
  }

  Capacity copy() {
    return new Capacity(bytes);
  }

  /** Takes the leading items that fit into a percentage of what is left. */
  <T> List<T> take(List<T> items, Function<T, ObjectNode> json, int percent) {
    int kept = bytes - bytes * percent / 100;
    int count = 0;
    while (count < items.size() && take(FetchJson.bytes(json.apply(items.get(count))), kept)) {
      count++;
    }
    return items.subList(0, count);
  }

  /** The same for flows of the report, without their details. */
  List<BehindFlow> takeFlows(List<BehindFlow> behind, int percent) {
    var allowed = behind.subList(0, Math.min(behind.size(), flows * percent / 100));
    var taken = take(allowed, flow -> BehindFlowJson.reported(flow.withoutDetail()), percent);
    flows -= taken.size();
    return taken;
  }

  /** Returns flows that were taken, with those of their details that still fit. */
  List<BehindFlow> takeDetails(List<BehindFlow> taken) {
    List<BehindFlow> listed = new ArrayList<>();
    for (var flow : taken) {
      boolean fits = flow.detail().map(text -> take(FetchJson.detailBytes(text), 0)).orElse(true);
      listed.add(fits ? flow : flow.withoutDetail());
    }
    return listed;
  }

  private boolean take(int size, int kept) {
    boolean fits = bytes - size >= Math.max(0, kept);
    bytes -= fits ? size : 0;
    return fits;
  }
}
