package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.model.FeedPoint;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;

/** The table {@code feed_run}, which maps the feed's numbers to the outbox's positions. */
public final class FeedRunTable {
  /** The last number, as a scalar query. */
  public static final String HEAD =
      "coalesce((SELECT first_number + length - 1 FROM feed_run ORDER BY first_number DESC LIMIT 1), 0)";

  /** The runs with the numbers from ?1 to ?2, as a scalar query. */
  public static final String RUNS =
      """
      (SELECT coalesce(string_agg(first_number || ' ' || first_position || ' ' || length || ' ' || token, ','), '') FROM feed_run
      WHERE first_number >= coalesce((SELECT first_number FROM feed_run WHERE first_number <= ?1 ORDER BY first_number DESC LIMIT 1), 0)
      AND first_number <= ?2)\
      """;

  /**
   * A deleted event has the number of its base, and one that a recovered base skips that of the
   * next row.
   */
  private static final String NUMBER_OF_STEP =
      """
      SELECT coalesce((SELECT number FROM flow_base WHERE flow_id = ?1 AND seq >= ?2), (
        SELECT CASE WHEN position < first_position + length THEN first_number + position - first_position END
        FROM feed_run WHERE first_position <= position ORDER BY first_position DESC LIMIT 1
      ), CASE WHEN position IS NULL THEN 0 ELSE -1 END) FROM (
        SELECT min(position) AS position FROM (
          SELECT (SELECT position FROM outbox WHERE flow_id = ?1 AND seq >= ?2 ORDER BY seq LIMIT 1) AS position
          UNION ALL SELECT (SELECT position FROM typed_archive WHERE flow_id = ?1 AND seq >= ?2 ORDER BY seq LIMIT 1)
        ) AS next
      ) AS step\
      """;

  /** Where the stored events go on after a number. PostgreSQL deletes a run with its last event. */
  private static final Sql NEXT_STORED =
      new Sql(
          """
          SELECT min(position) FROM (
            SELECT min(position) AS position FROM outbox WHERE position > ?1
            UNION ALL SELECT min(position) FROM typed_archive WHERE position > ?1
          )\
          """,
          """
          SELECT coalesce(
            (SELECT CASE WHEN first_number + length > ?1 + 1 THEN ?1 + 1 END FROM feed_run WHERE first_number <= ?1 ORDER BY first_number DESC LIMIT 1),
            (SELECT first_number FROM feed_run WHERE first_number > ?1 ORDER BY first_number LIMIT 1))\
          """);

  private static final String COMMITTED_AT =
      """
      SELECT committed_at FROM outbox WHERE position = ?1
      UNION ALL
      SELECT committed_at FROM typed_archive WHERE position = ?1\
      """;

  private FeedRunTable() {}

  /** A number of the feed. */
  public record Slot(long number, long position, String token) {}

  /** The numbers of a range that exist, in their order. */
  static List<Slot> slots(Snapshot view, long first, long last) {
    return parse(view.one("SELECT " + RUNS, row -> row.text(1), first, last), first, last);
  }

  /** The same from the result of {@link #RUNS}. */
  public static List<Slot> parse(String runs, long first, long last) {
    List<Slot> slots = new ArrayList<>();
    for (var run : runs.isEmpty() ? new String[0] : runs.split(",", -1)) {
      var columns = run.split(" ", 4);
      long number = Long.parseLong(columns[0]);
      long position = Long.parseLong(columns[1]);
      long end = Math.min(last, number + Long.parseLong(columns[2]) - 1);
      for (long each = Math.max(first, number); each <= end; each++) {
        slots.add(new Slot(each, position + each - number, columns[3]));
      }
    }
    slots.sort(Comparator.comparingLong(Slot::number));
    return slots;
  }

  /**
   * Up to a limit of numbers, from the first after another that may have an event.
   *
   * @param known the slots from that other number up to the limit
   */
  public static List<Slot> following(Snapshot view, long after, int limit, List<Slot> known) {
    var next = known.stream().filter(slot -> slot.number > after).toList();
    // SQLite's one run has no token, and includes the deleted events.
    if (!next.isEmpty()
        && next.getFirst().number == after + 1
        && !next.getFirst().token.isEmpty()) {
      return next;
    }
    long first = nextStored(view, after);
    return slots(view, first, first + limit - 1);
  }

  /** The first number after another that may have an event. The last number always has one. */
  private static long nextStored(Snapshot view, long after) {
    return Math.max(after + 1, view.one(NEXT_STORED.in(view), row -> row.integer(1), after));
  }

  /** The time of a commit identifies it where the run has no token, as on SQLite. */
  public static FeedPoint point(Snapshot view, long number, List<Slot> known) {
    var check =
        known.stream()
            .filter(slot -> slot.number == number)
            .findFirst()
            .or(() -> slots(view, number, number).stream().findFirst())
            .flatMap(slot ->
                slot.token.isEmpty()
                    ? committedAt(view, slot).map(time -> "at " + time.toEpochMilli())
                    : Optional.of(slot.token));
    return new FeedPoint(number, check.map(FeedPoint::hash).orElse(FeedPoint.UNCHECKED));
  }

  /**
   * Requires that the feed has not been rolled back behind a point.
   *
   * @throws StorageUnavailable if it has
   */
  public static void require(Snapshot view, FeedPoint point) {
    require(view, point, List.of());
  }

  /** The same, without a query if the point is among some slots of this snapshot. */
  public static void require(Snapshot view, FeedPoint point, List<Slot> known) {
    var found = point(view, point.number(), known);
    boolean isUnchecked = List.of(found.check(), point.check()).contains(FeedPoint.UNCHECKED);
    if (isUnchecked ? point.number() > head(view) : !found.equals(point)) {
      throw new StorageUnavailable("the database was replaced during the request");
    }
  }

  public static long head(Snapshot view) {
    return view.one("SELECT " + HEAD, row -> row.integer(1));
  }

  /**
   * When the first stored event after a number was committed; if that is not found nearby, the last
   * one.
   */
  public static Optional<Instant> oldestAfter(Snapshot view, long number) {
    return committedAt(view, nextStored(view, number)).or(() -> committedAt(view, head(view)));
  }

  /** When the event with a number was committed. */
  private static Optional<Instant> committedAt(Snapshot view, long number) {
    return slots(view, number, number).stream()
        .findFirst()
        .flatMap(slot -> committedAt(view, slot));
  }

  private static Optional<Instant> committedAt(Snapshot view, Slot slot) {
    return view.find(COMMITTED_AT, row -> row.time(1), slot.position).flatMap(time -> time);
  }

  /** The last of the first numbers whose event was committed by a time. */
  public static long lastCommittedBy(Snapshot view, Instant time, long numbers) {
    return last(numbers, number -> committedAt(view, number).filter(time::isBefore).isEmpty());
  }

  /** The number of an event: the largest one while it has none, and 0 if its row is gone. */
  public static long numberOf(Snapshot view, FlowId flow, long seq) {
    return view.find(NUMBER_OF_STEP, row -> row.integer(1), flow.value(), seq)
        .map(number -> number < 0 ? Long.MAX_VALUE : number)
        .orElse(0L);
  }

  /**
   * A binary search for the last of 1 to {@code most} that passes a test which the later ones fail;
   * 0 if none does.
   */
  public static long last(long most, LongPredicate test) {
    long low = most == 0 || test.test(most) ? most : 0;
    long high = most;
    while (high - low > 1) {
      long middle = (low + high) / 2;
      if (test.test(middle)) {
        low = middle;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
