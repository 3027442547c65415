package dev.inorder.producer.feed;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** The table {@code feed_run}, which maps the feed's numbers to the outbox's positions. */
public final class FeedRunTable {
  /** The last number, as a scalar query. */
  public static final String HEAD =
      "coalesce((SELECT first_number + length - 1 FROM feed_run ORDER BY first_number DESC LIMIT 1), 0)";

  private static final String FROM_NUMBER =
      """
      SELECT first_number, first_position, length, token FROM feed_run
      WHERE first_number >= (SELECT max(first_number) FROM feed_run WHERE first_number <= ?1) AND first_number <= ?2
      ORDER BY first_number\
      """;

  private static final String NUMBER_OF_STEP =
      """
      SELECT (
        SELECT CASE WHEN position < first_position + length THEN first_number + position - first_position END
        FROM feed_run WHERE first_position <= position ORDER BY first_position DESC LIMIT 1
      ) FROM (
        SELECT position FROM outbox WHERE flow_id = ?1 AND seq = ?2
        UNION ALL
        SELECT position FROM typed_archive WHERE flow_id = ?1 AND seq = ?2
      ) AS step\
      """;

  private static final String COMMIT =
      """
      SELECT event_id, committed_at FROM outbox WHERE position = ?1
      UNION ALL
      SELECT event_id, committed_at FROM typed_archive WHERE position = ?1\
      """;

  private FeedRunTable() {}

  /** A number of the feed. */
  record Slot(long number, long position, String token) {}

  /** The numbers of a range that exist, in their order. */
  static List<Slot> slots(Snapshot view, long first, long last) {
    Row.Reader<List<Slot>> clipped =
        row -> {
          long number = row.integer(1);
          long position = row.integer(2);
          var token = row.text(4);
          return LongStream.rangeClosed(
                  Math.max(first, number), Math.min(last, number + row.integer(3) - 1))
              .mapToObj(each -> new Slot(each, position + each - number, token))
              .toList();
        };
    return view.list(FROM_NUMBER, clipped, first, last).stream().flatMap(List::stream).toList();
  }

  /** See {@link Cursor#check}. */
  static String check(Snapshot view, long number) {
    return slots(view, number, number).stream()
        .findFirst()
        .flatMap(slot ->
            view.find(
                COMMIT,
                row -> Cursor.hash(slot.token + " " + row.text(1) + " " + row.integer(2)),
                slot.position))
        .orElse(Cursor.UNCHECKED);
  }

  /** When the event with a number was committed. */
  public static Optional<Instant> committedAt(Snapshot view, long number) {
    return slots(view, number, number).stream()
        .findFirst()
        .flatMap(slot -> view.find(COMMIT, row -> row.time(2), slot.position))
        .flatMap(time -> time);
  }

  /** The number of an event; the largest one while it has none. */
  public static long numberOf(Snapshot view, FlowId flow, long seq) {
    return view.find(NUMBER_OF_STEP, row -> row.integer(1), flow.value(), seq)
        .filter(number -> number > 0)
        .orElse(Long.MAX_VALUE);
  }
}
