package dev.inorder.check.rows;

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
public record Ledger<T>(Optional<Rows<T>> rows, Function<T, Place> place) {

  /**
   * A place in a flow.
   *
   * @param seq 0 for what is about the flow as a whole
   */
  public record Place(String flow, long seq) {
    /** Of a row whose first two columns say it. */
    public static Place of(Row row) {
      return new Place(row.text(1), row.integer(2));
    }

    @Override
    public String toString() {
      return seq == 0 ? flow : flow + " " + seq;
    }
  }

  /** Runs a query whose rows are in that order. */
  public Ledger(
      FrozenDatabase database, String sql, Row.Reader<T> reader, Function<T, Place> place) {
    this(Optional.of(database.rows(sql, reader)), place);
  }

  /** A table of a database that may be left out of a check, and then has no rows. */
  public static <T> Ledger<T> of(
      Optional<FrozenDatabase> database, Function<FrozenDatabase, Ledger<T>> table) {
    return database
        .map(table)
        .orElseGet(() -> new Ledger<>(Optional.empty(), ignored -> new Place("", 0)));
  }

  /** Reads all remaining rows of a query, which closes it. */
  public static <T> void forEach(Rows<T> rows, Consumer<T> action) {
    for (var row = rows.present(); row.isPresent(); row = rows.present()) {
      action.accept(row.get());
      rows.next();
    }
  }

  /** Where the next row belongs. */
  public Optional<Place> next() {
    return rows.flatMap(Rows::present).map(place);
  }

  /** The next row, which stays the next. */
  public Optional<T> peek() {
    return rows.flatMap(Rows::present);
  }

  /** Takes the next row if it belongs there. */
  public Optional<T> take(Place there) {
    var row = rows.flatMap(Rows::present).filter(present -> place.apply(present).equals(there));
    if (row.isPresent()) {
      rows.orElseThrow().next();
    }
    return row;
  }
}
