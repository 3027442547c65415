package dev.inorder.check.rows;

import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.event.Digest;
import dev.inorder.storage.FrozenDatabase;
import java.util.Map;
import java.util.Optional;

/** The tables of consumer.db. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class ConsumerRows {
  /** "INOC" in the header of the file. */
  public static final int APPLICATION_ID = 0x494E4F43;

  public static final Map<String, String> LARGE_COLUMNS =
      Map.of(
          "inbox",
          "body",
          "typed_archive",
          "body",
          "projection_data",
          "data",
          "flow_type",
          "definition");

  private static final String EFFECT =
      "SELECT flow_id, seq, event_id, kind, held, position, %s FROM effect ORDER BY flow_id, seq";
  private static final String PROJECTION =
      "SELECT flow_id, last_seq, state, held, %s, %s FROM projection ORDER BY flow_id";
  private static final String TYPE_AND_DATA =
      "type, (SELECT coalesce(data, '') FROM projection_data WHERE flow_id = projection.flow_id)";

  private static final String OVERRULED =
      "SELECT 1 FROM act WHERE flow_id = ? AND act IN ('void', 'acknowledge')";

  private ConsumerRows() {}

  /** A row of {@code inbox}. */
  public record InboxRow(FlowSeq place, String event, String body, String state) {
    public boolean isApplied() {
      return state.equals("applied");
    }
  }

  /** A row of {@code effect}. */
  public record EffectRow(
      FlowSeq place,
      String event,
      String kind,
      long held,
      long position,
      Optional<String> voidedTo) {
    @Override
    public String toString() {
      return "%s, %s, held %d".formatted(event, kind, held);
    }
  }

  /** A row of {@code projection}. */
  public record ProjectionRow(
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
  public static String dataDigest(String data) {
    return data.isEmpty() ? "over the limit" : Digest.of(data).value();
  }

  /** Whether an operator has voided an event of the flow, or kept one against the producer's. */
  public static boolean isOverruled(FrozenDatabase database, String flow) {
    return database.hasColumn("act", "flow_id")
        && database.find(OVERRULED, ignored -> true, flow).isPresent();
  }

  public static Ledger<InboxRow> inbox(FrozenDatabase database) {
    return new Ledger<>(
        database,
        database.withArchive("inbox", "flow_id, seq, event_id, body, state")
            + " ORDER BY flow_id, seq",
        row -> new InboxRow(FlowSeq.of(row), row.text(3), row.text(4), row.text(5)),
        InboxRow::place);
  }

  public static Ledger<EffectRow> effects(FrozenDatabase database) {
    return new Ledger<>(
        database,
        EFFECT.formatted(database.columnOrNull("effect", "voided_to")),
        row ->
            new EffectRow(
                FlowSeq.of(row),
                row.text(3),
                row.text(4),
                row.integer(5),
                row.integer(6),
                row.optionalText(7)),
        EffectRow::place);
  }

  public static Ledger<ProjectionRow> projections(FrozenDatabase database) {
    return new Ledger<>(
        database,
        PROJECTION.formatted(
            database.columnOrNull("projection", "history"),
            database.hasColumn("projection_data", "data") ? TYPE_AND_DATA : "NULL, NULL"),
        row ->
            new ProjectionRow(
                row.text(1),
                row.integer(2),
                row.text(3),
                row.integer(4),
                row.optionalText(5),
                row.optionalText(6),
                row.optionalText(7).map(ConsumerRows::dataDigest)),
        projection -> new FlowSeq(projection.flow(), 0));
  }
}
