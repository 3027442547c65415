package dev.inorder.consumer.store;

import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.consumer.model.Projection;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.types.MergedData;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code projection_data} holds the merged payloads of a flow's applied events. */
public final class ProjectionDataTable {
  private static final String FIND = "SELECT data FROM projection_data WHERE flow_id = ?";
  private static final String SIZES =
      "SELECT flow_id, octet_length(data) FROM projection_data WHERE flow_id IN (?)";
  private static final String PUT =
"""
INSERT INTO projection_data (flow_id, data) VALUES (?, ?)
ON CONFLICT (flow_id) DO UPDATE SET data = excluded.data\
""";

  private ProjectionDataTable() {}

  public static Optional<FlowProgress.Merged> find(Snapshot view, FlowId flow) {
    return view.find(
        FIND,
        row ->
            new FlowProgress.Merged(
                row.optionalText(1).flatMap(MergedData::ofStored).flatMap(MergedData::text)),
        flow.value());
  }

  /** The bytes of merged data, for the flows that have some. */
  public static Map<FlowId, Long> sizes(Snapshot view, Collection<Projection> flows) {
    var typed = flows.stream().filter(flow -> flow.type().isPresent());
    var ids = typed.map(flow -> flow.flowId().value()).toList();
    if (ids.isEmpty()) {
      return Map.of();
    }
    return view.map(SIZES, row -> new FlowId(row.text(1)), row -> row.integer(2), ids);
  }

  /** Notes that a flow's data can no longer be complete. */
  public static void abandon(Transaction tx, FlowId flow) {
    tx.defer(PUT, flow.value(), Optional.empty());
  }

  /**
   * Merges the payloads of a flow's next events, and returns the result unless that is incomplete.
   *
   * @param known the stored data, if the caller has it
   */
  public static Optional<String> merge(Transaction tx, List<Event> events, Optional<String> known) {
    var flow = events.getFirst().flowId().value();
    var before =
        events.getFirst().seq() == 1
            ? Optional.of("{}")
            : known.or(
                () -> tx.find(FIND, row -> row.optionalText(1), flow).orElse(Optional.of("{}")));
    return before
        .flatMap(MergedData::ofStored)
        .flatMap(merged -> {
          events.forEach(merged::add);
          var text = merged.text();
          tx.defer(PUT, flow, text);
          return text;
        });
  }
}
