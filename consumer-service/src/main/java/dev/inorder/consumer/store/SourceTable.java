package dev.inorder.consumer.store;

import dev.inorder.consumer.model.Provenance;
import dev.inorder.consumer.model.Provenance.UnknownSource;
import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.event.SourceId;
import dev.inorder.storage.Dialect.Sql;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Optional;

/** The table {@code source} names the inbox's producer, and holds its high-water mark. */
public final class SourceTable {
  private static final String FIND = "SELECT source FROM source WHERE one = 1";
  private static final String LABEL = "SELECT coalesce(name, source) FROM source WHERE one = 1";
  private static final String SETTLE =
      "UPDATE source SET source = ? WHERE one = 1 AND source IS NULL";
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

  private SourceTable() {}

  public static Optional<SourceId> find(Snapshot view) {
    return view.find(FIND, row -> row.optionalText(1)).orElseThrow().map(SourceId::new);
  }

  /** What handlers call the source: its name if it has one, and otherwise its ID. */
  public static Optional<String> label(Snapshot view) {
    return view.find(LABEL, row -> row.optionalText(1)).orElseThrow();
  }

  /** Writes down whose events these are; whether that is new. */
  public static boolean settle(Transaction tx, SourceId source) {
    return tx.change(SETTLE, source.value()) == 1;
  }

  /**
   * Returns whether the inbox's source is known.
   *
   * @throws UnknownSource if events cannot be from where the others are from
   */
  public static boolean require(Snapshot view, Provenance from) {
    var own = from.source().flatMap(ignored -> find(view));
    if (own.isPresent() && !own.equals(from.source())) {
      throw new UnknownSource(
          "this inbox does not belong to source " + from.source().orElseThrow());
    }
    from.mark()
        .filter(mark -> latest(view).filter(latest -> latest.epoch() > mark.epoch()).isPresent())
        .ifPresent(mark -> {
          throw new UnknownSource(
              "the source's epoch %d has been superseded".formatted(mark.epoch()));
        });
    return own.isPresent();
  }

  public static Optional<Mark> latest(Snapshot view) {
    return view.find(
        LATEST, row -> new Mark(row.integer(1), row.integer(2), new EventId(row.text(3))));
  }

  /** Keeps a mark, unless its row has a later one already. */
  public static void keep(Transaction tx, Mark mark) {
    tx.defer(KEEP.in(tx), mark.epoch(), mark.position(), mark.event().value());
  }
}
