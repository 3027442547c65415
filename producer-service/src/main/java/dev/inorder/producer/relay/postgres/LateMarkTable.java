package dev.inorder.producer.relay.postgres;

import dev.inorder.event.EventId;
import dev.inorder.producer.relay.Dispatch.Claim.LateMark;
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
final class LateMarkTable {
  /** Two columns for {@link #read}. */
  static final String LATEST =
      """
      (SELECT max(position) FROM late_mark), (SELECT event_id FROM late_mark ORDER BY position DESC LIMIT 1)\
      """;

  /** Short transactions overlap all the time, and each mark leaves a hole in the positions. */
  private static final Duration LONG_TRANSACTION = Duration.ofSeconds(1);

  private static final String ADD =
      """
      INSERT INTO late_mark SELECT append_position(), event_id
      FROM outbox_log WHERE position = ? AND committed_at < ? RETURNING position, event_id\
      """;

  private LateMarkTable() {}

  /** Marks the event at a position, if it was appended long before now. */
  static Optional<LateMark> add(Transaction tx, long position, Instant now) {
    return tx.find(ADD, row -> read(row, 1), position, now.minus(LONG_TRANSACTION).toEpochMilli())
        .flatMap(mark -> mark);
  }

  static Optional<LateMark> read(Row row, int column) {
    return row.optionalText(column + 1)
        .map(id -> new LateMark(row.integer(column), new EventId(id)));
  }
}
