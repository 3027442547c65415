package dev.inorder.consumer.store;

import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.consumer.model.Projection;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import dev.inorder.types.MergedData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code projection_data} holds the merged payloads of a flow's applied events. */
public final class ProjectionDataTable {
  private static final String FIND = "SELECT data FROM projection_data WHERE flow_id = ?";
  private static final String SIZES =
      "SELECT flow_id, octet_length(data) FROM projection_data WHERE flow_id IN (?)";
  private static final Sql PUT =
      Sql.on(
          "INSERT INTO projection_data (flow_id, data) %s ON CONFLICT (flow_id) DO UPDATE SET data = excluded.data",
          "VALUES (?, ?)", "SELECT * FROM unnest(?1::text[], ?2::text[])");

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
    tx.changeEach(PUT, List.of(List.of(flow.value(), Optional.empty())));
  }

  /**
   * Merges the payloads of some flows' next events, and returns the results that are complete.
   *
   * @param known the stored data of those flows whose data the caller has
   */
  public static Map<FlowId, String> merge(
      Transaction tx, List<List<Event>> flows, Map<FlowId, String> known) {
    Map<FlowId, String> results = new HashMap<>();
    List<List<?>> rows = new ArrayList<>();
    for (var events : flows) {
      var flow = events.getFirst().flowId();
      var before =
          events.getFirst().seq() == 1
              ? Optional.of("{}")
              : Optional.ofNullable(known.get(flow)).or(() -> stored(tx, flow));
      before
          .flatMap(MergedData::ofStored)
          .ifPresent(merged -> {
            events.forEach(merged::add);
            var text = merged.text();
            rows.add(List.of(flow.value(), text));
            text.ifPresent(each -> results.put(flow, each));
          });
    }
    tx.changeEach(PUT, rows);
    return results;
  }

  private static Optional<String> stored(Snapshot view, FlowId flow) {
    return view.find(FIND, row -> row.optionalText(1), flow.value()).orElse(Optional.of("{}"));
  }
}
