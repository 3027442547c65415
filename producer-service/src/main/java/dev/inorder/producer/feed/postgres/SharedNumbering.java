package dev.inorder.producer.feed.postgres;

import dev.inorder.kit.service.Loop;
import dev.inorder.producer.feed.Numbering;
import dev.inorder.producer.feed.postgres.OpenSpans.Run;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot.Visibility;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Gives PostgreSQL's committed events consecutive numbers in the feed. It numbers what one snapshot
 * shows, in the order of the positions. That keeps each flow's order, because a flow's next event
 * is appended only after the one before is committed. Any replica may number: of two that do so at
 * once, one violates the primary key and runs again.
 *
 * <p>A run is a range of consecutive positions, and is one row of {@code feed_run}. A hole is a
 * range between two runs. It is open while a transaction can still fill it; see {@link OpenSpans}.
 */
public final class SharedNumbering implements Numbering {
  /** Positions that one statement looks at. */
  private static final int POSITIONS = 100_000;

  /** Holes that one statement looks into. */
  private static final int HOLES = 2_000;

  private static final String STATE =
      """
      SELECT coalesce(first_number + length - 1, 0) AS head, coalesce(first_position + length - 1, 0) AS top,
        coalesce(token, '') AS token, coalesce(open_spans, '') AS open_spans, CAST(pg_current_snapshot() AS text) AS snapshot,
        greatest((SELECT max(position) FROM outbox_log), (SELECT max(position) FROM typed_archive)) AS last_position
      FROM (SELECT) AS always LEFT JOIN (SELECT * FROM feed_run ORDER BY first_number DESC LIMIT 1) AS last ON true\
      """;

  /**
   * The runs of positions in some ranges. Consecutive ones have the same difference to their row
   * numbers.
   */
  private static final String RUNS =
      """
      SELECT min(position), max(position) FROM (
        SELECT position, position - row_number() OVER (ORDER BY position) AS run
        FROM (%1$s) AS range, LATERAL (
          SELECT position FROM outbox_log AS own WHERE position BETWEEN first AND last %2$s
          UNION ALL
          SELECT position FROM typed_archive AS own WHERE position BETWEEN first AND last %2$s
          OFFSET 0
        ) AS found
      ) AS numbered GROUP BY run ORDER BY 1\
      """;

  private static final String AFTER_TOP =
      RUNS.formatted(
          """
          SELECT first, first + ?2 AS last FROM least(
            (SELECT position FROM outbox_log WHERE position > ?1 ORDER BY position LIMIT 1),
            (SELECT position FROM typed_archive WHERE position > ?1 ORDER BY position LIMIT 1)
          ) AS first\
          """,
          "");

  /** The holes from position ?3 on that end where a run begins after ?1 and up to ?2. */
  private static final String HOLES_BETWEEN =
      """
      SELECT * FROM (
        SELECT greatest(lag(first_position + length) OVER (ORDER BY first_position), ?3) AS first, first_position - 1 AS last
        FROM feed_run
        WHERE first_position BETWEEN coalesce((
          SELECT first_position FROM feed_run WHERE first_position <= ?1 ORDER BY first_position DESC LIMIT 1), 0) AND ?2
      ) AS hole WHERE first <= last AND last >= ?1\
      """;

  private static final String IN_HOLES = RUNS.formatted(HOLES_BETWEEN, "");

  /**
   * Finds committed events that have no number although their holes are no longer open. It leaves
   * out a base that a refill has put into the outbox, because the deleted events that it stands for
   * have had their numbers, and readers would get it out of order.
   */
  private static final String STRANDED =
      RUNS.formatted(
          HOLES_BETWEEN,
          "AND (SELECT seq >= own.seq FROM flow_base WHERE flow_id = own.flow_id) IS NOT TRUE");

  /** Where the run begins that is {@link #HOLES} after a position. */
  private static final String FURTHER_RUN =
      "SELECT first_position FROM feed_run WHERE first_position > ? ORDER BY first_position OFFSET "
          + (HOLES - 1)
          + " LIMIT 1";

  private static final String OWN_ID = "SELECT CAST(CAST(pg_current_xact_id() AS text) AS bigint)";

  private static final String ADD =
      """
      INSERT INTO feed_run (first_number, first_position, length, token, open_spans)
      SELECT * FROM unnest(?1::bigint[], ?2::bigint[], ?3::bigint[], ?4::text[], ?5::text[])\
      """;

  /**
   * A run stays if a hole beside it may still be open, because holes are found by the runs around
   * them. The last run stays too, because it has the last number.
   */
  private static final String FORGET =
      """
      DELETE FROM feed_run AS run WHERE first_position = ANY (ARRAY(
        SELECT DISTINCT (SELECT max(first_position) FROM feed_run WHERE first_position <= gone) FROM unnest(?1::bigint[]) AS gone
      )) AND first_position + length < ?2 AND first_number + length <= ?3
        AND (SELECT max(position) FROM outbox_log WHERE position >= run.first_position AND position < run.first_position + run.length) IS NULL
        AND (SELECT max(position) FROM typed_archive WHERE position >= run.first_position AND position < run.first_position + run.length) IS NULL\
      """;

  /** Applications may notify it too (postgresql.md). */
  private static final String CHANNEL = "inorder_outbox";

  private final String replica = UUID.randomUUID().toString();
  private final Database database;
  private final Object lock = new Object();

  /** The last state in which there was nothing to number. */
  private volatile String searched = "";

  /** Where this replica last saw the feed end. Another replica may have numbered since. */
  private volatile Optional<FeedEnd> end = Optional.empty();

  private final HoleSweep sweep = new HoleSweep();

  public SharedNumbering(Database database) {
    this.database = database;
    database.onReconnect(ignored -> searched = "");
  }

  private record State(
      long head, String token, OpenSpans open, Visibility seen, long lastPosition) {
    static State read(Row row) {
      return new State(
          row.integer("head"),
          row.text("token"),
          OpenSpans.parse(row.text("open_spans"), row.integer("top")),
          Visibility.parse(row.text("snapshot")),
          row.integer("last_position"));
    }

    FeedEnd end() {
      return new FeedEnd(head, token, open);
    }

    boolean mayHaveNews() {
      return lastPosition > open.top()
          || open.spans().stream().anyMatch(span -> span.mayHaveGrown(seen));
    }

    String fingerprint() {
      return head
          + " "
          + lastPosition
          + " "
          + open.spans().stream().map(span -> seen.openBelow(span.bound())).toList();
    }
  }

  /**
   * What a transaction saw, where the feed ends after it, and whether it left visible positions
   * out.
   *
   * @param swept where the sweep goes on, if it has not reached the end
   */
  private record Pass(State state, FeedEnd end, boolean hasMore, Optional<Long> swept) {}

  @Override
  public long catchUp() {
    var state = peek();
    return isNumbered(state) ? state.head : numberAll();
  }

  @Override
  public Progress poll(boolean isExpected) {
    if (!isExpected) {
      var state = peek();
      end = Optional.of(state.end());
      if (isNumbered(state)) {
        return Progress.to(state.head);
      }
    }
    synchronized (lock) {
      var known = end;
      var fast =
          known
              .filter(ignored -> sweep.due().isEmpty())
              .flatMap(from -> SqlNextRun.numberAndRead(database, from))
              // The news that was just seen may be an archived event, which only numberAll finds.
              .filter(next -> isExpected || next.end().number() > known.orElseThrow().number());
      fast.ifPresent(next -> end = Optional.of(next.end()));
      return fast.map(SqlNextRun::progress).orElseGet(() -> Progress.to(numberAll()));
    }
  }

  private State peek() {
    return database.peek(STATE, State::read).orElseThrow();
  }

  private boolean isNumbered(State state) {
    return sweep.due().isEmpty() && (!state.mayHaveNews() || state.fingerprint().equals(searched));
  }

  private long numberAll() {
    synchronized (lock) {
      Pass pass;
      do {
        Loop.endStepIfClosed();
        var sweepFrom = sweep.due();
        pass = database.write(tx -> number(tx, sweepFrom));
        if (sweepFrom.isPresent()) {
          sweep.continueAt(pass.swept);
        }
      } while (pass.hasMore);
      searched = pass.end.number() == pass.state.head ? pass.state.fingerprint() : "";
      end = Optional.of(pass.end);
      return pass.end.number();
    }
  }

  @Override
  public void announce() {
    database.announce(CHANNEL, replica);
  }

  @Override
  public void listen(Runnable listener) {
    database.listen(
        CHANNEL,
        sender -> {
          if (!sender.equals(replica)) {
            listener.run();
          }
        });
  }

  /** Deletes the runs of some deleted positions, unless they have other events. */
  public static void forget(Transaction tx, long[] positions) {
    var state = tx.one(STATE, State::read);
    long firstOpen =
        state.open.spans().stream().mapToLong(OpenSpans.Span::first).min().orElse(Long.MAX_VALUE);
    tx.defer(FORGET, positions, firstOpen, state.head);
  }

  private static Pass number(Transaction tx, Optional<Long> sweepFrom) {
    tx.reusePlans();
    var state = tx.one(STATE, State::read);

    List<Run> runs = new ArrayList<>();
    var grown = state.open.spans().stream().filter(span -> span.mayHaveGrown(state.seen)).toList();
    var swept = sweepFrom.flatMap(from -> furtherRun(tx, from));
    sweepFrom.ifPresent(
        from -> runs.addAll(stranded(tx, grown, from, swept.orElse(Long.MAX_VALUE))));
    grown.forEach(span -> runs.addAll(search(tx, span)));
    var tail = tail(tx, state);
    runs.addAll(tail);
    if (runs.isEmpty()) {
      return new Pass(state, state.end(), false, swept);
    }
    var open = state.open.after(tail, state.seen, () -> tx.one(OWN_ID, row -> row.integer(1)));
    var token = FeedEnd.newToken();
    List<List<?>> rows = new ArrayList<>();
    long head = state.head;
    for (var run : runs) {
      long length = run.last() - run.first() + 1;
      rows.add(
          List.of(
              head + 1,
              run.first(),
              length,
              token,
              rows.size() == runs.size() - 1 ? open.toString() : ""));
      head += length;
    }
    tx.deferAll(ADD, rows);
    return new Pass(state, new FeedEnd(head, token, open), open.top() < state.lastPosition, swept);
  }

  /** The runs after the highest numbered position. A single new position needs no query. */
  private static List<Run> tail(Transaction tx, State state) {
    long next = state.open.top() + 1;
    if (state.lastPosition > next) {
      return tx.list(AFTER_TOP, SharedNumbering::run, state.open.top(), POSITIONS);
    }
    return state.lastPosition == next ? List.of(new Run(next, next)) : List.of();
  }

  /** In parts, because the span of a transaction that was open for hours has millions of runs. */
  private static List<Run> search(Transaction tx, OpenSpans.Span span) {
    List<Run> runs = new ArrayList<>();
    long end = span.last() + 1;
    for (long from = span.first(); from < end; ) {
      long to = end - from <= HOLES ? end : Math.min(end, furtherRun(tx, from).orElse(end));
      runs.addAll(tx.list(IN_HOLES, SharedNumbering::run, from, to, span.first()));
      from = to;
    }
    return runs;
  }

  /** The events in holes where none was expected, which are those outside the searched spans. */
  private static List<Run> stranded(
      Transaction tx, List<OpenSpans.Span> searched, long from, long to) {
    return tx.list(STRANDED, SharedNumbering::run, from, to, 1L).stream()
        .filter(run ->
            searched.stream()
                .noneMatch(span -> span.first() <= run.last() && run.first() <= span.last()))
        .toList();
  }

  private static Optional<Long> furtherRun(Transaction tx, long position) {
    return tx.find(FURTHER_RUN, row -> row.integer(1), position);
  }

  private static Run run(Row row) {
    return new Run(row.integer(1), row.integer(2));
  }

  /**
   * Schedules the search for events in holes that are no longer open, which no reader would ever
   * get. An earlier release can commit one there if the outbox's sequence is cached or was set
   * back, and so hands out a low position late. The search runs in parts, from the start of the
   * process on, and rests longer the more parts it had.
   */
  static final class HoleSweep {
    private static final Duration REST_PER_PART = Duration.ofMinutes(1);

    private long from = 1;
    private long parts;
    private long dueAt = System.nanoTime();

    /** The position at which the next part begins, unless the sweep rests. */
    synchronized Optional<Long> due() {
      return System.nanoTime() - dueAt >= 0 ? Optional.of(from) : Optional.empty();
    }

    /** Ends a part; without a position, it was the last. */
    synchronized void continueAt(Optional<Long> position) {
      parts++;
      from = position.orElse(1L);
      if (position.isEmpty()) {
        dueAt = System.nanoTime() + REST_PER_PART.multipliedBy(parts).toNanos();
        parts = 0;
      }
    }
  }
}
