package dev.inorder.producer.continuity;

import dev.inorder.event.EventId;
import dev.inorder.storage.Row;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The table {@code late_mark}. The consumer keeps the high-water mark with the highest position,
 * and a producer that lacks it knows that it was restored. An event of a long transaction has a
 * lower position than events that were committed before it, so it gets a second, new one here.
 */
public final class LateMarkTable {
  /** The columns for {@link #read}. */
  public static final String LATEST =
      """
      (SELECT max(position) FROM late_mark) AS late_position,
      (SELECT event_id FROM late_mark ORDER BY position DESC LIMIT 1) AS late_event\
      """;

  /** Only longer transactions get a mark, because each mark uses up a position of the outbox. */
  private static final Duration LONG_TRANSACTION = Duration.ofSeconds(1);

  private static final String ADD =
      """
      INSERT INTO late_mark SELECT append_position(), event_id
      FROM outbox_log WHERE position = ? AND committed_at < ? RETURNING position AS late_position, event_id AS late_event\
      """;

  private LateMarkTable() {}

  /** Marks the event at a position, if it was appended long before now. */
  public static Optional<LateCommit> add(Transaction tx, long position, Instant now) {
    return tx.find(ADD, LateMarkTable::read, position, now.minus(LONG_TRANSACTION).toEpochMilli())
        .flatMap(mark -> mark);
  }

  public static Optional<LateCommit> read(Row row) {
    return row.optionalText("late_event")
        .map(id -> new LateCommit(row.integer("late_position"), new EventId(id)));
  }
}
