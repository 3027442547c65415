package dev.inorder.consumer.upstream;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/** The bytes that are left in a request, and the flows that its report may still list. */
final class Capacity {
  private final Feed.Spare spare;
  private int bytes;
  private int flows = FeedLimits.REPORTED_FLOWS;

  Capacity(Feed.Spare spare) {
    this(spare, spare.bytes());
  }

  private Capacity(Feed.Spare spare, int bytes) {
    this.spare = spare;
    this.bytes = bytes;
  }

  Capacity copy() {
    return new Capacity(spare, bytes);
  }

  boolean isExceeded() {
    return bytes < 0;
  }

  List<FlowId> takeSettled(List<FlowId> settled, int percent) {
    return take(settled, spare.ofSettled(), percent);
  }

  /** Takes the leading items that fit into a percentage of what is left. */
  <T> List<T> take(List<T> items, ToIntFunction<T> size, int percent) {
    int kept = bytes - bytes * percent / 100;
    int count = 0;
    while (count < items.size() && take(size.applyAsInt(items.get(count)), kept)) {
      count++;
    }
    return items.subList(0, count);
  }

  /** The same for flows of the report, without their details. */
  List<BehindFlow> takeFlows(List<BehindFlow> behind, int percent) {
    var allowed = behind.subList(0, Math.min(behind.size(), flows * percent / 100));
    var taken = take(allowed, flow -> bytesOf(flow.withoutDetail()), percent);
    flows -= taken.size();
    return taken;
  }

  /** Returns flows that were taken, with those of their details that still fit. */
  List<BehindFlow> takeDetails(List<BehindFlow> taken) {
    List<BehindFlow> listed = new ArrayList<>();
    for (var flow : taken) {
      boolean fits =
          flow.detail().isEmpty() || take(bytesOf(flow) - bytesOf(flow.withoutDetail()), 0);
      listed.add(fits ? flow : flow.withoutDetail());
    }
    return listed;
  }

  private int bytesOf(BehindFlow flow) {
    return spare.ofBehind().applyAsInt(flow);
  }

  private boolean take(int size, int kept) {
    boolean fits = bytes - size >= Math.max(0, kept);
    bytes -= fits ? size : 0;
    return fits;
  }
}
