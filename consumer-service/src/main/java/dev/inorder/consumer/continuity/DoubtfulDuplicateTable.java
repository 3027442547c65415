package dev.inorder.consumer.continuity;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.event.Event;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table {@code doubtful_duplicate} has the flows in which a dropped event was newer than the
 * deleted one at its seq. After a restore of the producer, it is either that event, which {@code
 * resume} has committed again, or a new one. Nothing is left to tell which (decision 0049).
 */
public final class DoubtfulDuplicateTable {
  private static final Logger LOG = LoggerFactory.getLogger(DoubtfulDuplicateTable.class);

  /** A deleted event's time may come from the consumer's clock. */
  private static final Duration CLOCK_MARGIN = Duration.ofSeconds(1);

  private static final String BASE_TIMES =
      "SELECT flow_id, coalesce(base_committed_at, 0) FROM projection WHERE flow_id IN (?)";
  private static final String PUT =
      "INSERT INTO doubtful_duplicate (flow_id, seq, at) VALUES (?, ?, ?) ON CONFLICT (flow_id) DO UPDATE SET seq = excluded.seq, at = excluded.at";
  private static final String COUNT =
      "SELECT count(*) FROM (SELECT 1 FROM doubtful_duplicate WHERE at > ? AND at <= ? LIMIT ?) AS recent";

  /**
   * If this inbox got a base instead of the deleted event, the time at which it applied that base
   * stands in for the event's commit time.
   */
  private static final String WAS_COMMITTED_BEFORE =
      """
      SELECT 1 FROM projection WHERE flow_id = ?1 AND ?3 > CASE WHEN base_seq >= ?2 THEN base_committed_at
        ELSE (SELECT at FROM effect WHERE flow_id = ?1 AND seq >= ?2 ORDER BY seq LIMIT 1) END\
      """;

  private DoubtfulDuplicateTable() {}

  /** Whether the deleted event at an event's seq is known to be older than some time. */
  static boolean wasCommittedBefore(Snapshot view, Event event, Instant time) {
    return view.exists(
        WAS_COMMITTED_BEFORE, event.flowId().value(), event.seq(), time.toEpochMilli());
  }

  /**
   * Records and logs the doubtful ones among events that were dropped without a comparison.
   *
   * @param dropped the events with their commit times
   */
  static void record(Transaction tx, Map<Event, Instant> dropped, Instant now) {
    if (dropped.isEmpty()) {
      return;
    }
    // One query rules out the true duplicates, of which a reread of the feed has many.
    var baseTimes =
        tx.map(
            BASE_TIMES,
            row -> row.text(1),
            row -> row.integer(2),
            dropped.keySet().stream().map(event -> event.flowId().value()).distinct().toList());
    dropped.forEach((event, committedAt) -> {
      var flow = event.flowId();
      var time = committedAt.minus(CLOCK_MARGIN);
      if (time.toEpochMilli() > baseTimes.getOrDefault(flow.value(), 0L)
          && wasCommittedBefore(tx, event, time)) {
        tx.defer(PUT, flow.value(), event.seq(), now.toEpochMilli());
        LOG.warn(
            "dropped {}, seq {} of flow {} as a doubtful duplicate: it is newer than all deleted events of that flow; check that your handlers have had it",
            event.eventId(),
            event.seq(),
            flow);
      }
    });
  }

  public static long count(Snapshot view, Instant after, Instant last) {
    return view.one(
        COUNT,
        row -> row.integer(1),
        after.toEpochMilli(),
        last.toEpochMilli(),
        InboxTotals.COUNTED_UP_TO);
  }
}
