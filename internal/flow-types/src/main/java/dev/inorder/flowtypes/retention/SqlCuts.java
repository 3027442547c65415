package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

/** What the statements of both services' deletions have in common. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class SqlCuts {
  /** PostgreSQL looks each flow up by index, whatever it believes of the table's size. */
  private static final String FOUND =
      """
      ARRAY(
        SELECT found.%2$s FROM unnest(?1::text[], ?2::bigint[], ?3::bigint[]) AS cut (id, first, last),
          LATERAL (SELECT %2$s FROM %1$s WHERE flow_id = id AND seq BETWEEN first AND last OFFSET 0) AS found)\
      """;

  private static final String DELETE_ROWS =
      "DELETE FROM %s WHERE flow_id = ? AND seq BETWEEN ? AND ?";

  /** SQLite packs a built-in flow into one row. */
  private static final String DELETE_PACKED =
      "DELETE FROM archive WHERE flow_id = ?1 AND steps ->> '$[#-1][%d]' BETWEEN ?2 AND ?3";

  private static final String TRIM_PACKED =
      """
      UPDATE archive SET steps = (
        SELECT json_group_array(json(value)) FROM json_each(steps) WHERE value ->> %d NOT BETWEEN ?2 AND ?3)
      WHERE flow_id = ?1\
      """;

  private SqlCuts() {}

  /** The arguments of the statements: each flow with its range of seqs. */
  public static List<List<?>> ranges(List<Cut> cuts) {
    return cuts.stream()
        .<List<?>>map(cut -> List.of(cut.base().flowId().value(), cut.fromSeq(), cut.base().seq()))
        .toList();
  }

  /** A PostgreSQL array with a column of a table's rows in the ranges. */
  public static String found(String table, String column) {
    return FOUND.formatted(table, column);
  }

  /** Deletes the rows in the ranges from a table with the columns flow_id and seq. */
  public static Sql delete(String sqliteTable, String postgresTable) {
    return new Sql(
        DELETE_ROWS.formatted(sqliteTable),
        "DELETE FROM %s WHERE ctid = ANY (%s)"
            .formatted(postgresTable, found(postgresTable, "ctid")));
  }

  /**
   * Deletes from both archives.
   *
   * @param seqIndex where a packed step has its seq
   */
  public static void deleteArchived(Transaction tx, List<Cut> cuts, int seqIndex) {
    var byType =
        cuts.stream().collect(Collectors.partitioningBy(cut -> cut.base().type().isPresent()));
    tx.changeEach(
        delete("typed_archive", "typed_archive"), ranges(byType.getOrDefault(true, List.of())));
    var builtIn = ranges(byType.getOrDefault(false, List.of()));
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.changeEach(delete("archive", "archive"), builtIn);
    } else {
      tx.changeEach(DELETE_PACKED.formatted(seqIndex), builtIn);
      tx.changeEach(TRIM_PACKED.formatted(seqIndex), builtIn);
    }
  }

  /** An event without a time is old. */
  public static StoredStep step(Row row) {
    return new StoredStep(
        row.integer("key"),
        row.integer("position"),
        row.integer("number"),
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        Instant.ofEpochMilli(row.integer("at")),
        row.integer("bytes"));
  }
}
