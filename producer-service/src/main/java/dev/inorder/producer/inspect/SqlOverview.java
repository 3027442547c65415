package dev.inorder.producer.inspect;

import static java.util.Comparator.comparing;

import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.producer.store.SqlFlowReports;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The overview of producer.db. Every query ends after a bounded number of rows, which an index
 * gives in the order that is needed. Those for flows take the beginning of their ids, the end of
 * that range, how many to find, and a type or an empty text.
 */
public final class SqlOverview implements Overview {
  /**
   * In a file no position is left out, so the last one is how many events were committed; in a
   * shared database it is a little more.
   */
  private static final String TOTALS =
      """
      SELECT
        coalesce((SELECT max(position) FROM outbox), 0) AS committed,
        (SELECT committed_at FROM outbox ORDER BY position LIMIT 1) AS oldest,
        CASE WHEN ?2 = 1 THEN (SELECT count(*) FROM (SELECT 1 FROM unsent LIMIT ?1) AS to_send) END AS to_send,
        CASE WHEN ?2 = 1 THEN (SELECT committed_at FROM unsent ORDER BY position LIMIT 1) END AS oldest_to_send,
        (SELECT count(*) FROM (SELECT 1 FROM stall WHERE event_id IS NULL LIMIT ?1) AS gap) AS gap,
        (SELECT count(*) FROM (SELECT 1 FROM stall WHERE event_id IS NOT NULL LIMIT ?1) AS blocked) AS blocked,
        (SELECT count(*) FROM (SELECT 1 FROM diverged LIMIT ?1) AS diverging) AS diverged,
        (SELECT count(*) FROM unhandled) AS unhandled,
        (SELECT count(DISTINCT flow_id) FROM reader_flow WHERE cause = 'gap') AS reader_gap,
        (SELECT count(DISTINCT flow_id) FROM reader_flow WHERE cause IN ('blocked', 'parked')) AS reader_blocked,
        (SELECT count(DISTINCT flow_id) FROM reader_flow WHERE cause = 'unhandled') AS reader_unhandled\
      """;

  /** Of several refused events of a flow the first counts, which is the one that is shown. */
  private static final String COUNT_QUARANTINED =
      """
      SELECT reason, count(*) FROM (
        SELECT reason FROM quarantine AS refused WHERE holds = 1 AND NOT EXISTS (
          SELECT 1 FROM quarantine AS other
          WHERE other.holds = 1 AND other.flow_id = refused.flow_id AND other.seq < refused.seq
        )
        LIMIT ?
      ) AS first
      GROUP BY reason\
      """;

  private static final String QUARANTINED =
      """
      SELECT flow_id, since FROM (
        SELECT flow_id, seq, since FROM quarantine WHERE holds = 1 ORDER BY since LIMIT 10000
      ) AS refused
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = refused.flow_id))
        AND NOT EXISTS (
        SELECT 1 FROM quarantine AS other
        WHERE other.holds = 1 AND other.flow_id = refused.flow_id AND other.seq < refused.seq
      )
      LIMIT ?3\
      """;

  private static final String AFTER_EVERY_ID =
      Character.toString(Character.MAX_CODE_POINT).repeat(Limits.TYPED_IDENTIFIER_CHARACTERS + 1);

  private static final String STALLED =
      """
      SELECT flow_id, since FROM (
        SELECT flow_id, since FROM stall WHERE event_id %s ORDER BY since LIMIT 10000
      ) AS stalled
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = stalled.flow_id))
      LIMIT ?3\
      """;
  private static final String GAPS = STALLED.formatted("IS NULL");
  private static final String BLOCKED = STALLED.formatted("IS NOT NULL");

  /** The consumer reports a bounded number of them. */
  private static final String UNHANDLED =
      """
      SELECT flow_id, since FROM unhandled WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = unhandled.flow_id))
      ORDER BY since, flow_id LIMIT ?3\
      """;

  private static final String AT_READERS =
      """
      SELECT flow_id FROM reader_flow
      WHERE cause IN (%s) AND flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = reader_flow.flow_id))
      GROUP BY flow_id ORDER BY min(since), flow_id LIMIT ?3\
      """;

  private static final String STALLED_AT_READERS =
      AT_READERS.formatted("'parked', 'blocked', 'gap', 'unhandled'");

  private static final String AHEAD =
      """
      SELECT flow_id FROM (SELECT flow_id, applied FROM ahead LIMIT 10000) AS ahead
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = ahead.flow_id))
      AND applied > coalesce((SELECT seq FROM flow WHERE flow.flow_id = ahead.flow_id), 0) LIMIT ?3\
      """;

  private static final String DIVERGED =
      """
      SELECT flow_id FROM diverged WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = diverged.flow_id))
      ORDER BY flow_id LIMIT ?3\
      """;

  private static final String RECENT =
      """
      SELECT flow_id FROM (
        SELECT flow_id, position FROM outbox ORDER BY position DESC LIMIT 1000
      ) AS recent
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = recent.flow_id))
        GROUP BY flow_id ORDER BY max(position) DESC LIMIT ?3\
      """;
  private static final String BY_ID =
      "SELECT flow_id FROM flow WHERE flow_id >= ? AND flow_id < ? ORDER BY flow_id LIMIT ?";

  private static final String OF_TYPE =
"""
SELECT flow_id FROM flow WHERE type = ?4 AND flow_id >= ?1 AND flow_id < ?2
ORDER BY flow_id LIMIT ?3\
""";
  private static final String LONGEST_TO_SEND =
      """
      SELECT flow_id FROM (
        SELECT flow_id, position FROM unsent ORDER BY position LIMIT 1000
      ) AS first
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = first.flow_id))
        GROUP BY flow_id ORDER BY min(position) LIMIT ?3\
      """;
  private static final String TO_SEND_BY_ID =
      """
      SELECT DISTINCT flow_id FROM unsent
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = unsent.flow_id))
      ORDER BY flow_id LIMIT ?3\
      """;

  /** An index for this would cost every event something, and what waits for long stands still. */
  private static final String RECENT_TO_APPLY =
      """
      SELECT flow_id FROM (
        SELECT flow_id, seq, accepted, position FROM outbox ORDER BY position DESC LIMIT 1000
      ) AS recent
      WHERE flow_id >= ?1 AND flow_id < ?2
        AND (?4 = '' OR ?4 = (SELECT type FROM flow WHERE flow.flow_id = recent.flow_id))
        AND accepted = 1
      AND seq > (SELECT applied FROM flow WHERE flow.flow_id = recent.flow_id)
      AND seq > coalesce((SELECT applied FROM ahead WHERE ahead.flow_id = recent.flow_id), 0)
      GROUP BY flow_id ORDER BY min(position) LIMIT ?3\
      """;

  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final boolean countsUnsent;

  /** Without a relay every event stays unsent, and is not counted as that. */
  public SqlOverview(Database database, boolean countsUnsent) {
    this.countsUnsent = countsUnsent;
    this.database = database;
  }

  private record Stuck(FlowId flow, String since) {}

  @Override
  public Seen look(Selection selection) {
    return database.read(view -> {
      // One more than is shown tells whether there are more.
      var found = flows(view, selection).distinct().limit(selection.limit() + 1L).toList();
      var shown = found.subList(0, Math.min(selection.limit(), found.size()));
      var flows =
          shown.stream().flatMap(flow -> SqlFlowReports.situation(view, types, flow).stream());
      return new Seen(totals(view), flows.toList(), found.size() > selection.limit());
    });
  }

  @Override
  public Totals totals() {
    return database.read(this::totals);
  }

  private Totals totals(Snapshot view) {
    var quarantined =
        view.map(COUNT_QUARANTINED, SqlOverview::reason, row -> row.integer(2), COUNTED_UP_TO);
    return view.one(TOTALS, row -> totals(row, quarantined), COUNTED_UP_TO, countsUnsent ? 1 : 0);
  }

  private static Totals totals(Row row, Map<ReceiveWord, Long> quarantined) {
    return new Totals(
        row.integer("committed"),
        row.time("oldest"),
        row.integer("to_send"),
        row.time("oldest_to_send"),
        quarantined,
        row.integer("gap") + row.integer("reader_gap"),
        row.integer("blocked") + row.integer("reader_blocked"),
        row.integer("diverged"),
        row.integer("unhandled") + row.integer("reader_unhandled"));
  }

  private static ReceiveWord reason(Row row) {
    return Word.parse(ReceiveWord.class, row.text(1)).orElse(ReceiveWord.INVALID_EVENT);
  }

  /**
   * The flows of a selection in its order, some of them twice; each query runs when it is needed.
   */
  private static Stream<FlowId> flows(Snapshot view, Selection selection) {
    return switch (selection.show()) {
      case ALL ->
          Stream.concat(
              needingAttention(view, selection),
              inTurn(view, selection, RECENT, selection.type().isPresent() ? OF_TYPE : BY_ID));
      case ATTENTION -> needingAttention(view, selection);
      case QUARANTINED -> stuck(view, selection, QUARANTINED);
      case BLOCKED -> stuckAnywhere(view, selection, BLOCKED, "'blocked', 'parked'");
      case GAP -> stuckAnywhere(view, selection, GAPS, "'gap'");
      case UNHANDLED -> stuckAnywhere(view, selection, UNHANDLED, "'unhandled'");
      case TO_SEND -> inTurn(view, selection, LONGEST_TO_SEND, TO_SEND_BY_ID);
      case TO_APPLY ->
          Stream.concat(
              stuck(view, selection, BLOCKED, GAPS), inTurn(view, selection, RECENT_TO_APPLY));
    };
  }

  private static Stream<FlowId> needingAttention(Snapshot view, Selection selection) {
    return Stream.concat(
        stuck(view, selection, QUARANTINED, BLOCKED, GAPS, UNHANDLED),
        inTurn(view, selection, STALLED_AT_READERS, AHEAD, DIVERGED));
  }

  private static Stream<FlowId> stuckAnywhere(
      Snapshot view, Selection selection, String atRelay, String causesAtReaders) {
    return Stream.concat(
        stuck(view, selection, atRelay),
        inTurn(view, selection, AT_READERS.formatted(causesAtReaders)));
  }

  private static Stream<FlowId> stuck(Snapshot view, Selection selection, String... queries) {
    Row.Reader<Stuck> reader = row -> new Stuck(new FlowId(row.text(1)), row.text(2));
    return Stream.of(queries)
        .flatMap(sql -> find(view, selection, sql, reader).stream())
        .sorted(comparing(Stuck::since))
        .map(Stuck::flow);
  }

  private static Stream<FlowId> inTurn(Snapshot view, Selection selection, String... queries) {
    return Stream.of(queries)
        .flatMap(sql -> find(view, selection, sql, row -> new FlowId(row.text(1))).stream());
  }

  private static <T> List<T> find(
      Snapshot view, Selection selection, String sql, Row.Reader<T> reader) {
    var beginning = selection.beginning();
    return view.list(
        sql,
        reader,
        beginning,
        beginning + AFTER_EVERY_ID,
        selection.limit() + 1,
        selection.type().orElse(""));
  }
}
