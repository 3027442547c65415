package dev.inorder.consumer.upstream;

import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.TextArray;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads the {@link StoredFlows} of a page with one query. */
final class SqlPageSurvey {
  /** The rows have the columns of a projection, and a last one that says what they are. */
  private static final String ROWS =
      """
      SELECT flow_id, last_seq, state, amount, history, type, 'projection' AS found FROM projection WHERE flow_id %1$s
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

  private SqlPageSurvey() {}

  /** PostgreSQL gets the query together with the next statement, which saves a round trip. */
  static Supplier<StoredFlows> later(Snapshot view, List<Feed.Entry> entries) {
    var survey = new StoredFlows();
    if (entries.isEmpty()) {
      return () -> survey;
    }
    var events = entries.stream().flatMap(entry -> entry.event().stream()).toList();
    var rows =
        view.listLater(
            SURVEY.in(view),
            row -> add(survey, row),
            texts(view, entries.stream().map(entry -> entry.flow().value())),
            texts(view, events.stream().map(event -> event.eventId().value())),
            texts(view, events.stream().map(event -> event.kind().value())));
    return () -> {
      var _ = rows.get();
      return survey;
    };
  }

  private static Object texts(Snapshot view, Stream<String> texts) {
    var list = texts.distinct().toList();
    return view.dialect() == Dialect.SQLITE ? list : new TextArray(list);
  }

  private static boolean add(StoredFlows to, Row row) {
    var key = row.text("flow_id");
    switch (row.text("found")) {
      case "projection" -> to.projections.put(new FlowId(key), ProjectionTable.projection(row));
      case "parked" -> to.parked.add(new FlowId(key));
      case "stalled" -> to.stalled.add(new FlowId(key));
      case "unapplied" -> to.unapplied.add(new FlowId(key));
      case "acknowledged" ->
          to.acknowledged.merge(new FlowId(key), row.integer("last_seq"), Math::max);
      case "kind" ->
          row.optionalText("state").ifPresent(digest -> to.usedKinds.put(new Kind(key), digest));
      default -> to.hasKnownId = true;
    }
    return true;
  }
}
