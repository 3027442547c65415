package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.model.InboxEntry.EventContext;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.subscription.queue.QueueStore.Wanted;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.StoredBody;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the flows' next events for a webhook, from the inbox or the archive. */
public final class SqlQueuedEvents {
  /** Whether the row {@code own} is the first of its flow. */
  public static final String IS_FIRST =
      """
      own.seq = (
        SELECT seq FROM subscription_event WHERE subscription = own.subscription AND flow_id = own.flow_id
        ORDER BY seq LIMIT 1
      )\
      """;

  /**
   * Scalar subqueries always go by index. Bodies over {@link QueuedEvent#SMALL_BYTES} are left out.
   */
  private static final String NEXT =
      """
      SELECT flow_id, seq, attempts,
        (SELECT CASE WHEN octet_length(body) <= 4096 THEN body END FROM inbox
          WHERE flow_id = own.flow_id AND seq = own.seq),
        (SELECT traceparent FROM inbox WHERE flow_id = own.flow_id AND seq = own.seq),
        (SELECT moved_to FROM effect WHERE position = own.position),
        (SELECT seq FROM subscription_cursor WHERE subscription = ?1 AND flow_id = own.flow_id),
        (SELECT committed_at FROM inbox WHERE flow_id = own.flow_id AND seq = own.seq),
        (SELECT name FROM source WHERE one = 1), replayed_at
      FROM subscription_event AS own
      WHERE subscription = ?1 AND %s AND flow_id NOT IN (SELECT value FROM json_each(?2)) AND %s
      ORDER BY %s LIMIT (SELECT ?3)\
      """;

  private static final String OLDEST = NEXT.formatted("ready = 1", IS_FIRST, "position");
  private static final String NEWEST = NEXT.formatted("ready = 1", IS_FIRST, "position DESC");
  private static final String RETRIES = NEXT.formatted("retry_at <= ?4", IS_FIRST, "retry_at");

  private static final String STORED =
      """
      SELECT body, traceparent, committed_at FROM inbox WHERE flow_id = ?1 AND seq = ?2
      UNION ALL SELECT body, traceparent, committed_at FROM typed_archive WHERE flow_id = ?1 AND seq = ?2
      UNION ALL SELECT body, traceparent, committed_at FROM builtin_archived WHERE flow_id = ?1 AND seq = ?2
      LIMIT 1\
      """;
  private static final String KINDS =
      "SELECT kind FROM effect WHERE flow_id = ? AND seq <= ? ORDER BY seq";

  private final FlowTypeTable types = new FlowTypeTable();

  private record Stored(String body, EventContext context) {
    static Stored of(String body, Optional<String> trace, Optional<Instant> committedAt) {
      return new Stored(body, new EventContext(trace.flatMap(TraceParent::parse), committedAt));
    }

    static Stored read(Row row) {
      return of(row.text(1), row.optionalText(2), row.time(3));
    }
  }

  private record Found(
      FlowId flow,
      long seq,
      int attempts,
      Optional<Stored> small,
      Optional<String> state,
      long previousSeq,
      Optional<String> sourceName,
      Optional<Instant> replayedAt) {

    static Found read(Row row) {
      return new Found(
          new FlowId(row.text(1)),
          row.integer(2),
          (int) row.integer(3),
          row.optionalText(4).map(body -> Stored.of(body, row.optionalText(5), row.time(8))),
          row.optionalText(6),
          row.integer(7),
          row.optionalText(9),
          row.time(10));
    }
  }

  List<QueuedEvent> next(Snapshot view, long id, Wanted wanted, Instant now) {
    var sql =
        switch (wanted.selection()) {
          case OLDEST -> OLDEST;
          case NEWEST -> NEWEST;
          case RETRIES -> RETRIES;
        };
    var busy = wanted.busy().stream().map(FlowId::value).toList();
    List<QueuedEvent> events = new ArrayList<>();
    long bytes = 0;
    for (var found : view.list(sql, Found::read, id, busy, wanted.limit(), now.toEpochMilli())) {
      if (found.small.isPresent() || bytes < wanted.bytes()) {
        events.add(load(view, found));
        bytes += events.getLast().largeBytes();
      }
    }
    return events;
  }

  private QueuedEvent load(Snapshot view, Found found) {
    var stored =
        found
            .small
            .or(() -> view.find(STORED, Stored::read, found.flow.value(), found.seq))
            .orElseGet(() -> new Stored("", EventContext.UNKNOWN));
    var event =
        StoredBody.parse(stored.body)
            .filter(parsed -> parsed.flowId().equals(found.flow) && parsed.seq() == found.seq);
    var state = found.state.or(() -> event.map(intact -> stateAfter(view, intact))).orElse("");
    return new QueuedEvent(
        found.flow,
        found.seq,
        event,
        state,
        found.previousSeq,
        found.attempts,
        stored.context,
        found.sourceName,
        found.replayedAt);
  }

  /** For an effect without {@code moved_to}. */
  private String stateAfter(Snapshot view, Event event) {
    var type = types.find(view, event.kind().type()).orElseThrow();
    Supplier<List<Kind>> kinds =
        () -> view.list(KINDS, row -> new Kind(row.text(1)), event.flowId().value(), event.seq());
    return BaseTable.find(view, event.flowId())
        .filter(base -> base.type().isPresent())
        .map(base -> type.replay(base.standing(), kinds.get()).state())
        .orElseGet(() -> type.stateAfter(event.kind(), kinds));
  }
}
