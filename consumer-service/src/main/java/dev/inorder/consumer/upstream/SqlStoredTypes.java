package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the flow types that a reader names in a fetch because it may lack their erasures (decision
 * 0049).
 */
final class SqlStoredTypes {
  private static final String STORED_TYPES =
      "SELECT type FROM flow_type WHERE (SELECT 1 FROM projection WHERE type = flow_type.type ORDER BY flow_id LIMIT 1) = 1";

  private static final String UNBEGUN_FLOWS =
      "SELECT flow_id FROM stall WHERE NOT EXISTS (SELECT 1 FROM projection WHERE flow_id = stall.flow_id) LIMIT ?";

  private final Database database;
  private List<String> storedTypes = List.of();

  SqlStoredTypes(Database database) {
    this.database = database;
  }

  List<String> toSend(InboxSnapshot state) {
    if (!state.mayLackErasures()) {
      storedTypes = List.of();
    } else if (storedTypes.isEmpty()) {
      storedTypes = database.poll(SqlStoredTypes::find, ignored -> false);
    }
    return storedTypes;
  }

  /** A flow that is stalled at its first event has no projection, so that event gives its type. */
  private static List<String> find(Snapshot view) {
    var stalled =
        view.list(UNBEGUN_FLOWS, row -> new FlowId(row.text(1)), InboxTotals.COUNTED_UP_TO).stream()
            .flatMap(flow -> SqlUnappliedEvents.toApply(view, flow, 0, 1).stream())
            .flatMap(
                entry -> entry.load(view).intact().flatMap(event -> event.kind().type()).stream());
    return Stream.concat(view.list(STORED_TYPES, row -> row.text(1)).stream(), stalled)
        .distinct()
        .limit(Limits.BATCH_EVENTS)
        .toList();
  }
}
