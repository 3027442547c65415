package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.EventText;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.subscription.queue.QueueStore.Wanted;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the flows' next events for a sender, from the inbox or the archive. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class SqlQueuedEvents {
  /** Whether the row {@code own} is the first of its flow. */
  public static final String IS_FIRST =
      """
      own.seq = (
        SELECT seq FROM subscription_event WHERE subscription = own.subscription AND flow_id = own.flow_id
        ORDER BY seq LIMIT 1
      )\
      """;

  private static final String HEADS =
      """
      SELECT flow_id, seq, (
        SELECT seq FROM subscription_cursor WHERE subscription = ?1 AND flow_id = own.flow_id ORDER BY seq DESC LIMIT 1
      ) AS handled
      FROM subscription_event AS own
      WHERE subscription = ?1 AND %s AND flow_id NOT IN (SELECT value FROM json_each(?2)) AND %s
      ORDER BY %s LIMIT (SELECT ?3)\
      """;

  /**
   * Both joins can only be nested loops by index, which return each flow's rows together and in
   * order. Bodies over {@link QueuedEvent#SMALL_BYTES} are left out.
   */
  private static final Sql RUNS =
      Sql.on(
          """
          SELECT own.flow_id, own.seq, own.attempts, CASE WHEN octet_length(body) <= 4096 THEN body END AS body, traceparent,
            (SELECT moved_to FROM effect WHERE position = own.position) AS moved_to, handled, committed_at,
            (SELECT name FROM source WHERE one = 1) AS source_name, replayed_at, is_history, CASE WHEN is_history = 0 AND earlier_state IS NULL THEN 1 ELSE 0 END AS was_waiting
          FROM (%%s) AS head CROSS JOIN %1$s LIMIT (SELECT ?3)\
          """,
          """
          subscription_event AS own ON own.subscription = ?1 AND own.flow_id = head.flow_id AND own.seq <= coalesce((
            SELECT seq FROM subscription_event WHERE subscription = ?1 AND flow_id = head.flow_id ORDER BY seq LIMIT 1 OFFSET ?4 - 1
          ), 1 << 62)
          LEFT JOIN inbox ON inbox.flow_id = own.flow_id AND inbox.seq = own.seq\
          """,
          """
          LATERAL (
            SELECT * FROM subscription_event WHERE subscription = ?1 AND flow_id = head.flow_id AND seq >= head.seq
            ORDER BY seq LIMIT (SELECT ?4)
          ) AS own LEFT JOIN LATERAL (
            SELECT body, traceparent, committed_at FROM inbox_log WHERE flow_id = own.flow_id AND seq = own.seq OFFSET 0
          ) AS live ON true\
          """);

  private static final Sql OLDEST = runs("ready = 1", "position");
  private static final Sql NEWEST = runs("ready = 1", "position DESC");
  private static final Sql RETRIES = runs("retry_at <= ?5", "retry_at");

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

  private record EventBody(String body, EventContext context) {
    static EventBody of(String body, Optional<String> trace, Optional<Instant> committedAt) {
      return new EventBody(body, new EventContext(trace.flatMap(TraceParent::parse), committedAt));
    }

    static EventBody read(Row row) {
      return of(row.text(1), row.optionalText(2), row.time(3));
    }
  }

  private record Found(
      FlowId flow,
      long seq,
      int attempts,
      Optional<EventBody> small,
      Optional<String> state,
      long handledSeq,
      Optional<String> sourceName,
      Optional<Instant> replayedAt,
      Optional<Boolean> isHistory,
      boolean wasWaiting) {

    static Found read(Row row) {
      return new Found(
          new FlowId(row.text("flow_id")),
          row.integer("seq"),
          (int) row.integer("attempts"),
          row.optionalText("body")
              .map(body ->
                  EventBody.of(body, row.optionalText("traceparent"), row.time("committed_at"))),
          row.optionalText("moved_to"),
          row.integer("handled"),
          row.optionalText("source_name"),
          row.time("replayed_at"),
          row.optionalText("is_history").map("1"::equals),
          row.flag("was_waiting"));
    }
  }

  List<List<QueuedEvent>> next(Snapshot view, long id, Wanted wanted, Instant now) {
    var sql =
        switch (wanted.selection()) {
          case OLDEST -> OLDEST;
          case NEWEST -> NEWEST;
          case RETRIES -> RETRIES;
        };
    var busy = wanted.busy().stream().map(FlowId::value).toList();
    view.reusePlans();
    view.followIndexes();
    Map<FlowId, List<Found>> flows = new LinkedHashMap<>();
    view.list(
            sql.in(view),
            Found::read,
            id,
            busy,
            wanted.limit(),
            wanted.runLength(),
            now.toEpochMilli())
        .forEach(row -> flows.computeIfAbsent(row.flow, ignored -> new ArrayList<>()).add(row));
    List<List<QueuedEvent>> runs = new ArrayList<>();
    var reader = new EventText.Reader();
    long budget = wanted.bytes();
    for (var rows : flows.values()) {
      runs.add(run(view, reader, rows, budget));
      budget -= runs.getLast().stream().mapToLong(QueuedEvent::largeBytes).sum();
    }
    runs.removeIf(List::isEmpty);
    return runs;
  }

  private static Sql runs(String condition, String order) {
    var heads = HEADS.formatted(condition, IS_FIRST, order);
    return new Sql(RUNS.sqlite().formatted(heads), RUNS.postgres().formatted(heads));
  }

  /** A run ends before a large event that exceeds the budget, and before a later damaged one. */
  private List<QueuedEvent> run(
      Snapshot view, EventText.Reader reader, List<Found> rows, long budget) {
    List<QueuedEvent> run = new ArrayList<>();
    long bytes = 0;
    for (var found : rows) {
      if (found.small.isEmpty() && bytes >= budget) {
        break;
      }
      var next = load(view, reader, found, run.isEmpty() ? found.handledSeq : run.getLast().seq());
      if (next.event().isEmpty()) {
        return run.isEmpty() ? List.of(next) : run;
      }
      run.add(next);
      bytes += next.largeBytes();
    }
    return run;
  }

  private QueuedEvent load(Snapshot view, EventText.Reader reader, Found found, long previousSeq) {
    var stored =
        found
            .small
            .or(() -> view.find(STORED, EventBody::read, found.flow.value(), found.seq))
            .orElseGet(() -> new EventBody("", EventContext.UNKNOWN));
    var event = reader.read(stored.body, found.flow, found.seq);
    var state =
        found
            .state
            .or(() -> event.map(intact -> stateAfter(view, found, intact.kind())))
            .orElse("");
    return new QueuedEvent(
        found.flow,
        found.seq,
        event,
        state,
        previousSeq,
        found.attempts,
        stored.context,
        found.sourceName,
        found.replayedAt.filter(ignored -> !found.wasWaiting),
        found.isHistory.filter(ignored -> !found.wasWaiting),
        found.replayedAt.filter(ignored -> found.wasWaiting));
  }

  /** For an effect without {@code moved_to}. */
  private String stateAfter(Snapshot view, Found found, Kind kind) {
    var type = types.find(view, kind.type()).orElseThrow();
    Supplier<List<Kind>> kinds =
        () -> view.list(KINDS, row -> new Kind(row.text(1)), found.flow.value(), found.seq);
    return BaseTable.find(view, found.flow)
        .filter(base -> base.type().isPresent())
        .map(base -> type.replay(base.standing(), kinds.get()).state())
        .orElseGet(() -> type.stateAfter(kind, kinds));
  }
}
