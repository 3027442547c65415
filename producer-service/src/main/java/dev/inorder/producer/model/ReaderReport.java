package dev.inorder.producer.model;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.BehindFlow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The progress that a reader sends with each fetch, all from the snapshot in which it read its
 * cursor.
 *
 * @param isComplete whether it has applied everything up to its cursor in all other flows
 * @param part present if the flows that are behind are too many for one report
 */
public record ReaderReport(
    List<BehindFlow> behind,
    boolean isComplete,
    long stalledFlows,
    List<Decision> decisions,
    Optional<ReportRange> part) {
  /**
   * Says which flows an incomplete report covers. It lists every flow that is behind in a range of
   * IDs, and may list others.
   *
   * @param after the range begins after this ID; empty at the start of a round
   * @param through the range ends with this ID; empty at the end of a round
   * @param receipt of the last part that was recorded
   * @param hasAllNew whether it lists every flow that is behind and has had an event since then
   * @param settled flows outside the range that are not behind
   */
  public record ReportRange(
      Optional<FlowId> after,
      Optional<FlowId> through,
      Optional<ReportReceipt> receipt,
      boolean hasAllNew,
      List<FlowId> settled) {}

  /** The texts whose length the reader chooses. */
  public Stream<String> texts() {
    return Stream.of(
            behind.stream()
                .flatMap(flow ->
                    Stream.of(
                        flow.flow().value(),
                        flow.event().map(EventId::value).orElse(""),
                        flow.detail().orElse(""))),
            decisions.stream().flatMap(each -> Stream.of(each.flow.value(), each.by.reason())),
            part.stream().flatMap(each -> each.settled.stream()).map(FlowId::value))
        .flatMap(each -> each);
  }

  /** An operator's {@code void} or {@code acknowledge} at the reader. */
  public record Decision(String act, FlowId flow, long seq, Digest digest, Signature by) {}
}
