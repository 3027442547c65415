package dev.inorder.check.rows;

import dev.inorder.check.rows.Ledger.Place;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.Row;
import java.util.Optional;

/**
 * Where a flow stood after the last of its deleted events.
 *
 * @param position of that event at the producer, and of its effect at the consumer
 */
public record BaseRow(
    Place place, long position, Standing standing, History history, Optional<String> type) {
  private static final String OF_PRODUCER =
      """
      SELECT base.flow_id, base.seq, base.position, base.state, coalesce(flow.amount, 0),
        coalesce(base.history, CASE WHEN flow.seq = base.seq THEN flow.history END), flow.type
      FROM flow_base AS base LEFT JOIN flow ON flow.flow_id = base.flow_id ORDER BY base.flow_id\
      """;
  private static final String OF_CONSUMER =
      """
      SELECT flow_id, base_seq, base_position, base_state, amount,
        coalesce(base_history, CASE WHEN last_seq = base_seq THEN history END), type
      FROM projection WHERE base_seq IS NOT NULL ORDER BY flow_id\
      """;

  /** Whether the schema of a producer or a consumer is recent enough to have bases. */
  public static boolean isSupported(FrozenDatabase database) {
    return database.hasColumn("deletion", "position");
  }

  public static Ledger<BaseRow> ofProducer(FrozenDatabase database) {
    return all(database, OF_PRODUCER);
  }

  public static Ledger<BaseRow> ofConsumer(FrozenDatabase database) {
    return all(database, OF_CONSUMER);
  }

  private static Ledger<BaseRow> all(FrozenDatabase database, String sql) {
    return Ledger.of(
        Optional.of(database).filter(BaseRow::isSupported),
        each -> new Ledger<>(each, sql, BaseRow::read, base -> new Place(base.place.flow(), 0)));
  }

  private static BaseRow read(Row row) {
    return new BaseRow(
        Place.of(row),
        row.integer(3),
        new Standing(row.text(4), row.integer(5)),
        History.of(row.optionalText(6)),
        row.optionalText(7));
  }
}
