package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Dialect.Sql;
import dev.inorder.storage.Dialect.TextArray;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the inbox already has of a page's flows, events and kinds, read with one query. */
final class SqlPageSurvey {
  /** The rows have the columns of a projection, and a last one that says what they are. */
  private static final String ROWS =
      """
      SELECT flow_id, last_seq, state, amount, history, type, 'projection' FROM projection WHERE flow_id %1$s
      UNION ALL SELECT flow_id, 0, NULL, 0, NULL, NULL, 'parked' FROM parked WHERE flow_id %1$s
      UNION ALL SELECT flow_id, 0, NULL, 0, NULL, NULL, 'stalled' FROM stall WHERE flow_id %1$s
      UNION ALL SELECT flow_id, seq, NULL, 0, NULL, NULL, 'acknowledged' FROM act WHERE flow_id %1$s AND act = 'acknowledge'
      UNION ALL SELECT value, 0, NULL, 0, NULL, NULL, 'unapplied' FROM %4$s
        WHERE (SELECT seq FROM %5$s WHERE state <> 'applied' AND flow_id = value ORDER BY seq DESC LIMIT 1) > 0
      UNION ALL SELECT event_id, 0, NULL, 0, NULL, NULL, 'known' FROM inbox WHERE event_id %2$s
      UNION ALL SELECT event_id, 0, NULL, 0, NULL, NULL, 'known' FROM typed_archive WHERE event_id %2$s
      UNION ALL SELECT flow_id, 0, NULL, 0, NULL, NULL, 'known' FROM archive WHERE flow_id %1$s
      UNION ALL SELECT kind, 0, (SELECT digest FROM flow_type WHERE type = used.type), 0, NULL, NULL, 'kind'
        FROM flow_type_event AS used WHERE kind %3$s\
      """;

  private static final Sql SURVEY =
      new Sql(
          ROWS.formatted("IN (?1)", "IN (?2)", "IN (?3)", "json_each(?1)", "inbox"),
          ROWS.formatted(
              "= ANY (?1::text[])",
              "= ANY (?2::text[])",
              "= ANY (?3::text[])",
              "unnest(?1::text[]) AS value",
              "inbox_pending"));

  final Map<FlowId, Projection> projections = new HashMap<>();
  final Set<FlowId> parked = new HashSet<>();
  final Set<FlowId> stalled = new HashSet<>();

  /** The flows that have events which are accepted and not applied. */
  final Set<FlowId> unapplied = new HashSet<>();

  /** The last seq of each flow at which an operator has acknowledged a conflict. */
  final Map<FlowId, Long> acknowledged = new HashMap<>();

  /** The digest of the flow type, for each kind that has had an event. */
  final Map<Kind, String> usedKinds = new HashMap<>();

  private boolean hasKnownId;

  private SqlPageSurvey() {}

  /** PostgreSQL gets the query with the next statement. */
  static Supplier<SqlPageSurvey> later(Snapshot view, List<Feed.Entry> entries) {
    var survey = new SqlPageSurvey();
    if (entries.isEmpty()) {
      return () -> survey;
    }
    var events = entries.stream().flatMap(entry -> entry.event().stream()).toList();
    var rows =
        view.listLater(
            SURVEY.in(view),
            survey::add,
            texts(view, entries.stream().map(entry -> entry.flow().value())),
            texts(view, events.stream().map(event -> event.eventId().value())),
            texts(view, events.stream().map(event -> event.kind().value())));
    return () -> {
      var unused = rows.get();
      return survey;
    };
  }

  boolean isApplied(FlowId flow, long seq) {
    var projection = projections.get(flow);
    return projection != null && seq <= projection.lastSeq();
  }

  /** Whether no stored event can have the ID or the seq of one of these events of the page. */
  boolean areNew(List<Event> events) {
    return !hasKnownId
        && unapplied.isEmpty()
        && events.stream().noneMatch(event -> isApplied(event.flowId(), event.seq()));
  }

  private static Object texts(Snapshot view, Stream<String> texts) {
    var list = texts.distinct().toList();
    return view.dialect() == Dialect.SQLITE ? list : new TextArray(list);
  }

  private boolean add(Row row) {
    var key = row.text(1);
    switch (row.text(7)) {
      case "projection" -> projections.put(new FlowId(key), ProjectionTable.projection(row));
      case "parked" -> parked.add(new FlowId(key));
      case "stalled" -> stalled.add(new FlowId(key));
      case "unapplied" -> unapplied.add(new FlowId(key));
      case "acknowledged" -> acknowledged.merge(new FlowId(key), row.integer(2), Math::max);
      case "kind" -> row.optionalText(3).ifPresent(digest -> usedKinds.put(new Kind(key), digest));
      default -> hasKnownId = true;
    }
    return true;
  }
}
