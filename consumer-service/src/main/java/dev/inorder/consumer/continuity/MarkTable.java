package dev.inorder.consumer.continuity;

import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.Optional;

/**
 * The columns of {@code source} that hold the high-water mark: the latest event of the producer's
 * outbox that a relay has delivered. A producer that lacks that event knows that it was restored.
 */
public final class MarkTable {
  private static final String LATEST =
      """
      SELECT epoch, position, event_id FROM source
      WHERE epoch IS NOT NULL ORDER BY epoch DESC, position DESC LIMIT 1\
      """;

  /** PostgreSQL has 256 rows, because concurrent batches would all wait for a single one. */
  private static final Sql KEEP =
      Sql.on(
          """
          UPDATE source SET epoch = ?1, position = ?2, event_id = ?3
          WHERE one = %1$s AND (epoch IS NULL OR (epoch, position) < (?1, ?2))\
          """,
          "1", "(SELECT 1 + floor(random() * 256)::integer)");

  private MarkTable() {}

  public static Optional<Mark> latest(Snapshot view) {
    return view.find(
        LATEST, row -> new Mark(row.integer(1), row.integer(2), new EventId(row.text(3))));
  }

  /** Keeps a mark, unless its row has a later one already. */
  static void keep(Transaction tx, Mark mark) {
    tx.defer(KEEP.in(tx), mark.epoch(), mark.position(), mark.event().value());
  }
}
