package dev.inorder.check;

import dev.inorder.check.rows.Ledger;
import dev.inorder.check.rows.Ledger.BaseRow;
import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.postgres.FrozenSchema;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Whether the feed's numbers cover the typed events once each, in every flow's order. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
final class FeedCheck {
  private static final String NUMBERS_OUT_OF_LINE =
      """
      SELECT first_number, 'the run begins at number ' || first_number || ', but the next number is ' || next FROM (
        SELECT first_number, coalesce(lag(first_number + length) OVER (ORDER BY first_number), 1) AS next FROM feed_run
      ) AS runs WHERE first_number < next OR (first_number > next AND %s) ORDER BY 1\
      """;

  /** Runs are deleted with their events. A run that is missed shows as events without a number. */
  private static final String NOTHING_DELETED = "NOT EXISTS (SELECT 1 FROM flow_base)";

  private static final String OVERLAPS =
      """
      SELECT first_number, 'position ' || first_position || ' has two numbers' FROM (
        SELECT first_number, first_position, lag(first_position + length) OVER (ORDER BY first_position) AS free FROM feed_run
      ) AS runs WHERE first_position < free ORDER BY 1\
      """;

  /** The highest numbered position, then the open spans as {@code FIRST-LAST-...}. */
  private static final String TOP_AND_SPANS =
      """
      SELECT CASE open_spans WHEN '' THEN CAST(first_position + length - 1 AS text) ELSE open_spans END
      FROM feed_run ORDER BY first_number DESC LIMIT 1\
      """;

  private static final String NUMBERED =
      """
      SELECT step.flow_id, step.seq, flow.type, position, (
        SELECT CASE WHEN position < first_position + length THEN first_number + position - first_position END
        FROM feed_run WHERE first_position <= position ORDER BY first_position DESC LIMIT 1
      ) FROM (
        SELECT flow_id, seq, position FROM outbox UNION ALL SELECT flow_id, seq, position FROM typed_archive
      ) AS step JOIN flow ON flow.flow_id = step.flow_id WHERE flow.type IS NOT NULL %s ORDER BY 1, 2\
      """;

  /** The feed serves a base under the number of the last deleted event, also during a refill. */
  private static final String AND_BASES =
      """
      AND step.seq > coalesce((SELECT seq FROM flow_base WHERE flow_base.flow_id = step.flow_id), 0)
      UNION ALL SELECT base.flow_id, base.seq, flow.type, base.position, base.number
      FROM flow_base AS base JOIN flow ON flow.flow_id = base.flow_id WHERE flow.type IS NOT NULL AND base.number > 0\
      """;

  private final Report report;
  private final long top;
  private final List<Span> open;
  private Optional<Numbered> previous = Optional.empty();

  private FeedCheck(Report report, List<String> topAndSpans) {
    this.report = report;
    this.top = Long.parseLong(topAndSpans.getFirst());
    this.open =
        topAndSpans.stream()
            .skip(1)
            .map(span -> span.split("-", -1))
            .map(ends -> new Span(Long.parseLong(ends[0]), Long.parseLong(ends[1])))
            .toList();
  }

  /**
   * A typed event in the feed.
   *
   * @param number 0 while it has none
   */
  record Numbered(FlowSeq place, String type, long position, long number) {}

  /** Positions that an open transaction may still fill. */
  private record Span(long first, long last) {}

  static Ledger<Numbered> numbered(FrozenDatabase producer) {
    return new Ledger<>(
        producer,
        NUMBERED.formatted(BaseRow.isSupported(producer) ? AND_BASES : ""),
        row -> new Numbered(FlowSeq.of(row), row.text(3), row.integer(4), row.integer(5)),
        Numbered::place);
  }

  /** On SQLite the positions are the numbers, so there is nothing to check. */
  static void run(FrozenDatabase producer, Report report) {
    if (!(producer instanceof FrozenSchema) || !producer.hasColumn("feed_run", "length")) {
      return;
    }
    var isHoleAFault = BaseRow.isSupported(producer) ? NOTHING_DELETED : "true";
    for (var sql : List.of(NUMBERS_OUT_OF_LINE.formatted(isHoleAFault), OVERLAPS)) {
      Ledger.forEach(
          producer.rows(sql, row -> Map.entry("run " + row.integer(1), row.text(2))),
          found -> report.add(Fault.Kind.BROKEN_FEED, found.getKey(), found.getValue()));
    }
    Sources.text(producer, TOP_AND_SPANS)
        .ifPresent(text -> checkEvents(producer, List.of(text.split(" ", -1)), report));
  }

  private static void checkEvents(
      FrozenDatabase producer, List<String> topAndSpans, Report report) {
    if (topAndSpans.getFirst().matches("\\d{1,18}")
        && topAndSpans.stream()
            .skip(1)
            .allMatch(span -> span.matches("\\d{1,18}(-\\d{1,18}){3}"))) {
      Ledger.forEach(
          numbered(producer).rows().orElseThrow(), new FeedCheck(report, topAndSpans)::check);
    } else {
      report.add(Fault.Kind.BROKEN_FEED, "the last run", "its open_spans cannot be read");
    }
  }

  private void check(Numbered event) {
    var before = previous.filter(each -> each.place.flow().equals(event.place.flow()));
    previous = Optional.of(event);
    if (event.number == 0 && !mayBeNumberedLater(event.position)) {
      add(event, "position %d has no number, but the feed has passed it".formatted(event.position));
    }
    before
        .filter(each ->
            event.number > 0
                && (each.number > event.number
                    || (each.number == 0 && mayBeNumberedLater(each.position))))
        .ifPresent(each ->
            add(
                event,
                "it has number %d, which is ahead of seq %d"
                    .formatted(event.number, each.place.seq())));
  }

  private boolean mayBeNumberedLater(long position) {
    return position > top
        || open.stream().anyMatch(span -> span.first <= position && position <= span.last);
  }

  private void add(Numbered event, String what) {
    report.add(Fault.Kind.BROKEN_FEED, event.place.toString(), what);
  }
}
