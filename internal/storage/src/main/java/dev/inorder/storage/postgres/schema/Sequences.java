package dev.inorder.storage.postgres.schema;

import static java.util.stream.Collectors.joining;

import dev.inorder.storage.Schema;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rows can arrive without their sequences' values, for example by logical replication. New rows
 * would then collide with old ones, or get positions that every reader has already passed.
 */
public final class Sequences {
  private static final String SETTABLE =
      """
      SELECT relname, name
      FROM pg_attribute JOIN pg_class ON pg_class.oid = attrelid,
        pg_get_serial_sequence(attrelid::regclass::text, attname) AS name
      WHERE relnamespace = to_regnamespace(quote_ident(current_schema())) AND CAST(relname AS text) IN (?)
      AND attname = 'position' AND attidentity <> ''
      AND has_sequence_privilege(name, 'SELECT, USAGE') AND has_sequence_privilege(name, 'UPDATE')\
      """;
  private static final String LAST_VALUE =
      "SELECT coalesce(pg_sequence_last_value(CAST(? AS regclass)), 0)";
  private static final String SET = "SELECT setval(CAST(? AS regclass), ?)";

  private Sequences() {}

  private record Sequence(String table, String name) {}

  /**
   * Raises each sequence that is behind its rows. A sequence that is in use is never behind. One
   * that the user may not set is left to the trigger of the next insert.
   */
  public static void catchUp(Transaction tx, Schema schema) {
    var sequences =
        tx.list(
            SETTABLE, row -> new Sequence(row.text(1), row.text(2)), Requirements.tables(schema));
    for (var sequence : sequences) {
      long used = highest(tx, sequence.table, schema);
      if (used > lastValue(tx, sequence)) {
        raise(tx, sequence, used);
      }
    }
  }

  private static long lastValue(Transaction tx, Sequence sequence) {
    return tx.one(LAST_VALUE, row -> row.integer(1), sequence.name);
  }

  private static long highest(Transaction tx, String table, Schema schema) {
    var sql =
        Stream.concat(
                Stream.of(table), schema.sharedSequences().getOrDefault(table, List.of()).stream())
            .map("(SELECT max(position) FROM %s)"::formatted)
            .collect(joining(", ", "SELECT greatest(0, ", ")"));
    return tx.one(sql, row -> row.integer(1));
  }

  private static void raise(Transaction tx, Sequence sequence, long used) {
    // Another process may have raised it and used it since.
    tx.lock(sequence.name);
    if (used > lastValue(tx, sequence)) {
      tx.find(SET, ignored -> true, sequence.name, used);
    }
  }
}
