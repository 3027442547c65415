package dev.inorder.check.rows;

import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.storage.FrozenDatabase;
import dev.inorder.storage.Row;
import dev.inorder.storage.Rows;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The rows of one table in the order of their flows and, within a flow, of their seqs.
 *
 * @param place where a row belongs
 */
public record Ledger<T>(Optional<Rows<T>> rows, Function<T, FlowSeq> place) {

  /**
   * A place in a flow.
   *
   * @param seq 0 for what is about the flow as a whole
   */
  public record FlowSeq(String flow, long seq) {
    /** Of a row whose first two columns say it. */
    public static FlowSeq of(Row row) {
      return new FlowSeq(row.text(1), row.integer(2));
    }

    @Override
    public String toString() {
      return seq == 0 ? flow : flow + " " + seq;
    }
  }

  /** Runs a query whose rows are in that order. */
  public Ledger(
      FrozenDatabase database, String sql, Row.Reader<T> reader, Function<T, FlowSeq> place) {
    this(Optional.of(database.rows(sql, reader)), place);
  }

  /** A table of a database that may be left out of a check, and then has no rows. */
  public static <T> Ledger<T> of(
      Optional<FrozenDatabase> database, Function<FrozenDatabase, Ledger<T>> table) {
    return database
        .map(table)
        .orElseGet(() -> new Ledger<>(Optional.empty(), ignored -> new FlowSeq("", 0)));
  }

  /** Reads all remaining rows of a query, which closes it. */
  public static <T> void forEach(Rows<T> rows, Consumer<T> action) {
    for (var row = rows.present(); row.isPresent(); row = rows.present()) {
      action.accept(row.get());
      rows.next();
    }
  }

  /** Where the next row belongs. */
  public Optional<FlowSeq> next() {
    return peek().map(place);
  }

  /** The next row, which stays the next. */
  public Optional<T> peek() {
    return rows.flatMap(Rows::present);
  }

  /** Takes the next row if it belongs there. */
  public Optional<T> take(FlowSeq there) {
    var row = peek().filter(present -> place.apply(present).equals(there));
    if (row.isPresent()) {
      rows.orElseThrow().next();
    }
    return row;
  }

  /**
   * Where a flow stood after the last of its deleted events.
   *
   * @param position of that event at the producer, and of its effect at the consumer
   */
  public record BaseRow(
      FlowSeq place, long position, Standing standing, History history, Optional<String> type) {
    private static final String OF_PRODUCER =
        """
        SELECT base.flow_id, base.seq, base.position, base.state, coalesce(flow.amount, 0) AS amount,
          coalesce(base.history, CASE WHEN flow.seq = base.seq THEN flow.history END) AS history, flow.type
        FROM flow_base AS base LEFT JOIN flow ON flow.flow_id = base.flow_id ORDER BY base.flow_id\
        """;
    private static final String OF_CONSUMER =
        """
        SELECT flow_id, base_seq AS seq, base_position AS position, base_state AS state, amount,
          coalesce(base_history, CASE WHEN last_seq = base_seq THEN history END) AS history, type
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
          each ->
              new Ledger<>(each, sql, BaseRow::read, base -> new FlowSeq(base.place.flow(), 0)));
    }

    private static BaseRow read(Row row) {
      return new BaseRow(
          new FlowSeq(row.text("flow_id"), row.integer("seq")),
          row.integer("position"),
          new Standing(row.text("state"), row.integer("amount")),
          History.of(row.optionalText("history")),
          row.optionalText("type"));
    }
  }
}
