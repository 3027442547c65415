package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import java.time.Duration;
import java.util.Collection;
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

  /** Old and new producer replicas that take turns must not cause one reread after another. */
  private static final Duration REREAD_PAUSE = Duration.ofMinutes(5);

  private final Database database;
  private List<String> storedTypes = List.of();
  private boolean isProducerCurrent;
  private boolean hasReread;
  private long rereadAt = System.nanoTime();

  SqlStoredTypes(Database database) {
    this.database = database;
  }

  /** Notes which release has served a page. */
  void note(Feed.Page page) {
    isProducerCurrent = !page.isFromRelease03();
    hasReread |= page.coversStoredTypes() && page.isReread();
    if (!isProducerCurrent && hasReread) {
      rereadAt = System.nanoTime() + REREAD_PAUSE.toNanos();
    }
  }

  List<String> toSend(InboxSnapshot state) {
    if (!state.mayLackErasures() || !isProducerCurrent || System.nanoTime() - rereadAt < 0) {
      storedTypes = List.of();
    } else if (storedTypes.isEmpty()) {
      storedTypes = database.poll(SqlStoredTypes::find, ignored -> false);
    }
    return storedTypes;
  }

  /** Whether the inbox has flows of a type other than these. */
  boolean hasOtherThan(Collection<String> types) {
    return !types.containsAll(database.poll(SqlStoredTypes::find, ignored -> false));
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
