package dev.inorder.check;

import dev.inorder.check.Ledger.Place;
import dev.inorder.event.Digest;
import dev.inorder.kit.database.FrozenDatabase;
import java.util.Map;
import java.util.Optional;

/** The tables of consumer.db. */
final class ConsumerRows {
  /** "INOC" in the header of the file. */
  static final int APPLICATION_ID = 0x494E4F43;

  static final Map<String, String> LARGE_COLUMNS =
      Map.of(
          "inbox",
          "body",
          "typed_archive",
          "body",
          "projection_data",
          "data",
          "flow_type",
          "definition");

  private static final String INBOX =
      """
      SELECT flow_id, seq, event_id, body, state FROM inbox
      UNION ALL SELECT flow_id, seq, event_id, body, state FROM archived ORDER BY flow_id, seq\
      """;
  private static final String INBOX_OF_BEFORE =
      "SELECT flow_id, seq, event_id, body, state FROM inbox ORDER BY flow_id, seq";
  private static final String EFFECT =
      "SELECT flow_id, seq, event_id, kind, held, position, voided_to FROM effect ORDER BY flow_id, seq";
  private static final String EFFECT_BEFORE_VOIDS =
      "SELECT flow_id, seq, event_id, kind, held, position, NULL FROM effect ORDER BY flow_id, seq";
  private static final String PROJECTION =
      "SELECT flow_id, last_seq, state, held, history, NULL, NULL FROM projection ORDER BY flow_id";
  private static final String PROJECTION_OF_BEFORE =
      "SELECT flow_id, last_seq, state, held, NULL, NULL, NULL FROM projection ORDER BY flow_id";

  private static final String TYPED_PROJECTION =
"""
SELECT flow_id, last_seq, state, held, history, type, (
  SELECT coalesce(data, '') FROM projection_data AS merged WHERE merged.flow_id = projection.flow_id
)
FROM projection ORDER BY flow_id\
""";

  private ConsumerRows() {}

  /** A row of {@code inbox}. */
  record InboxRow(Place place, String event, String body, String state) {
    boolean isApplied() {
      return state.equals("applied");
    }
  }

  /** A row of {@code effect}. */
  record EffectRow(
      Place place, String event, String kind, long held, long position, Optional<String> voidedTo) {
    @Override
    public String toString() {
      return "%s, %s, held %d".formatted(event, kind, held);
    }
  }

  /** A row of {@code projection}. */
  record ProjectionRow(
      String flow,
      long lastSeq,
      String state,
      long held,
      Optional<String> history,
      Optional<String> type,
      Optional<String> data) {
    @Override
    public String toString() {
      return "last_seq %d, %s, held %d, history %s"
              .formatted(lastSeq, state, held, history.orElse("unknown"))
          + type.map(", type "::concat).orElse("")
          + data.map(", data "::concat).orElse("");
    }
  }

  /** Merged data is compared and shown by its digest; it is empty after an overflow. */
  static String dataDigest(String data) {
    return data.isEmpty() ? "over the limit" : Digest.of(data).value();
  }

  static Ledger<InboxRow> inbox(FrozenDatabase database) {
    var rows =
        database.rows(
            database.hasColumn("archived", "flow_id") ? INBOX : INBOX_OF_BEFORE,
            row ->
                new InboxRow(
                    new Place(row.text(1), row.integer(2)), row.text(3), row.text(4), row.text(5)));
    return new Ledger<>(rows, InboxRow::place);
  }

  static Ledger<EffectRow> effects(FrozenDatabase database) {
    var rows =
        database.rows(
            database.hasColumn("effect", "voided_to") ? EFFECT : EFFECT_BEFORE_VOIDS,
            row ->
                new EffectRow(
                    new Place(row.text(1), row.integer(2)),
                    row.text(3),
                    row.text(4),
                    row.integer(5),
                    row.integer(6),
                    row.optionalText(7)));
    return new Ledger<>(rows, EffectRow::place);
  }

  static Ledger<ProjectionRow> projections(FrozenDatabase database) {
    var rows =
        database.rows(
            database.hasColumn("projection_data", "data")
                ? TYPED_PROJECTION
                : database.hasColumn("projection", "history") ? PROJECTION : PROJECTION_OF_BEFORE,
            row ->
                new ProjectionRow(
                    row.text(1),
                    row.integer(2),
                    row.text(3),
                    row.integer(4),
                    row.optionalText(5),
                    row.optionalText(6),
                    row.optionalText(7).map(ConsumerRows::dataDigest)));
    return new Ledger<>(rows, projection -> new Place(projection.flow(), 0));
  }
}
