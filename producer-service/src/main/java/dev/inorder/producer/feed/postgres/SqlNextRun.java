package dev.inorder.producer.feed.postgres;

import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.producer.feed.FeedRow;
import dev.inorder.producer.feed.FeedStore;
import dev.inorder.producer.feed.FeedTail;
import dev.inorder.producer.feed.Numbering.Progress;
import dev.inorder.producer.feed.SqlFeedEvents;
import dev.inorder.producer.model.FeedPoint;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The numbering's fast path: one statement numbers the events that directly follow the feed's end,
 * up to the first hole, and reads them (decision 0060).
 *
 * @param end where the feed ends afterwards
 */
record SqlNextRun(FeedEnd end, Progress progress) {
  /** A run is served whole, so it must not exceed the page that most readers ask for. */
  private static final int EVENTS = 500;

  /**
   * It writes nothing unless the last run is still the one with the token ?3, and no transaction
   * has ended that could fill an earlier hole. An event in such a hole must be numbered first,
   * because its flow's next event may be among the new ones.
   */
  private static final String NUMBER_AND_READ =
      """
      WITH guard AS MATERIALIZED (
        SELECT (SELECT token = ?3 AND first_number + length - 1 = ?1 FROM feed_run ORDER BY first_number DESC LIMIT 1)
          AND ?5 = CASE WHEN ?5 = 0 THEN 0 ELSE greatest(0, ?4 - pg_snapshot_xmax(pg_current_snapshot())::text::bigint)
            + (SELECT count(*) FROM pg_snapshot_xip(pg_current_snapshot()) AS id WHERE id::text::bigint < ?4) END AS holds
      ), new AS (
        SELECT * FROM (
          SELECT position, event_id, flow_id, seq, octet_length(body) AS bytes, body, history, committed_at, traceparent,
            row_number() OVER earlier AS place, sum(octet_length(body)) OVER earlier AS total
          FROM outbox_log WHERE position > ?2 AND (SELECT holds FROM guard)
          WINDOW earlier AS (ORDER BY position ROWS UNBOUNDED PRECEDING) ORDER BY position LIMIT %d
        ) AS tail WHERE position = ?2 + place AND total - bytes < %d
      ), run AS (
        INSERT INTO feed_run (first_number, first_position, length, token, open_spans)
        SELECT ?1 + 1, ?2 + 1, count(*), ?6, (?2 + count(*)) || ?7 FROM new HAVING count(*) > 0
      )
      SELECT holds, (SELECT max(position) FROM outbox_log) AS last_position, CASE place WHEN 1 THEN %s END AS version, new.*,
        (SELECT coalesce(type, '') FROM flow_state WHERE flow_id = new.flow_id) AS type,
        coalesce(
          (SELECT true FROM voided WHERE flow_id = new.flow_id LIMIT 1),
          (SELECT true FROM reader_decision WHERE flow_id = new.flow_id LIMIT 1), false) AS may_be_voided
      FROM guard LEFT JOIN new ON true\
      """
          .formatted(EVENTS, FeedLimits.PAGE_BYTES, FeedStore.VERSION);

  /**
   * Returns nothing if the general path must go on: after a failed guard, at a hole, and with a
   * backlog, which that path numbers without reading it.
   */
  static Optional<SqlNextRun> numberAndRead(Database database, FeedEnd from) {
    var token = FeedEnd.newToken();
    var open = from.open();
    // The last span waits for every transaction that the others wait for.
    var span = open.spans().stream().reduce((earlier, later) -> later);
    var found = new Found();
    var written =
        database.tryWrite(tx -> {
          tx.reusePlans();
          return Optional.of(
              tx.listLater(
                  NUMBER_AND_READ,
                  found::add,
                  from.number(),
                  open.top(),
                  from.token(),
                  span.map(OpenSpans.Span::bound).orElse(0L),
                  span.map(OpenSpans.Span::open).orElse(0L),
                  token,
                  open.spansText()));
        });
    int count = found.rows.size();
    long left = found.lastPosition - open.top() - count;
    if (written.isEmpty() || !found.holds || left > (count == 0 ? 0 : EVENTS)) {
      return Optional.empty();
    }
    if (count == 0) {
      return Optional.of(new SqlNextRun(from, Progress.to(from.number())));
    }
    found.rows.sort(Comparator.comparingLong(FeedRow::position));
    var end =
        new FeedEnd(from.number() + count, token, new OpenSpans(open.top() + count, open.spans()));
    var run =
        new FeedTail.Run(
            new FeedPoint(from.number(), FeedPoint.hash(from.token())),
            FeedPoint.hash(token),
            found.rows,
            found.version);
    var read = Optional.of(run).filter(ignored -> found.areOrdinary);
    return Optional.of(new SqlNextRun(end, new Progress(end.number(), read, left > 0)));
  }

  /** Collects the statement's result, which has one row without an event if it numbered none. */
  private static final class Found {
    final List<FeedRow> rows = new ArrayList<>();
    boolean holds;
    long lastPosition;
    String version = "";
    boolean areOrdinary = true;

    boolean add(Row row) {
      holds = row.flag("holds");
      lastPosition = row.integer("last_position");
      row.optionalText("version").ifPresent(text -> version = text);
      if (row.integer("place") > 0) {
        var event = SqlFeedEvents.read(row);
        areOrdinary &= event.type().isPresent() && !row.flag("may_be_voided");
        rows.add(event);
      }
      return true;
    }
  }
}
