package dev.inorder.kit.database;

import java.util.List;
import java.util.stream.IntStream;

/** A write transaction. What it did is on disk once {@link Database#write} has returned. */
public interface Transaction extends Snapshot {

  /** Changes any number of rows and says how many. */
  int change(String sql, Object... arguments);

  /**
   * Changes rows once for each list of arguments, by one question to the database.
   *
   * @return how many rows each of them changed
   */
  int[] changeEach(String sql, List<? extends List<?>> arguments);

  /**
   * Changes exactly one row for each list of arguments.
   *
   * @throws IllegalStateException if it was another number; the work is then undone
   */
  default void changeOneEach(String sql, List<? extends List<?>> arguments) {
    var rows = changeEach(sql, arguments);
    if (IntStream.of(rows).anyMatch(changed -> changed != 1)) {
      throw new IllegalStateException(
          "expected each statement of the batch to change one row: " + sql);
    }
  }

  /**
   * Changes exactly one row.
   *
   * @throws IllegalStateException if it was another number; the work is then undone
   */
  default void changeOne(String sql, Object... arguments) {
    int rows = change(sql, arguments);
    if (rows != 1) {
      throw new IllegalStateException("changed " + rows + " rows instead of one: " + sql);
    }
  }
}
