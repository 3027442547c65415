package dev.inorder.storage.postgres;

import dev.inorder.storage.Snapshot;
import dev.inorder.storage.SqlFailure;
import java.util.Set;

/**
 * Finds a table that was rewritten after a transaction took its snapshot, as by {@code pg_repack}
 * or {@code ALTER TABLE}. That snapshot lacks some or all of the table's rows (decision 0070).
 *
 * <p>The snapshot still shows the table's old file in {@code pg_class}, while {@code
 * pg_relation_filenode} returns the current one. The check must follow the reads, because only
 * their locks keep a rewrite away.
 *
 * @param sql a query that has no rows, and fails if there is such a table
 */
record RewriteCheck(String sql) {
  /** A condition on a row of {@code pg_class}. */
  static final String IS_REWRITTEN = "relfilenode <> pg_relation_filenode(pg_class.oid)";

  private static final String FAILED = "harmless: Inorder retries after a rewrite of ";

  /** A rewrite keeps a table's OID. A restore does not, but it changes the stamp too. */
  private static final String TABLES =
      """
      SELECT CAST(oid AS text) FROM pg_class
      WHERE relnamespace = to_regnamespace(quote_ident(current_schema())) AND CAST(relname AS text) IN (?)\
      """;

  /** Checks some tables of the current schema. */
  static RewriteCheck of(Snapshot view, Set<String> tables) {
    var oids = String.join(",", view.list(TABLES, row -> row.text(1), tables));
    // SQL has no RAISE, and the commit may be right behind, so this is a failing cast.
    return new RewriteCheck(
        "SELECT CAST('%s' || relname AS integer) FROM pg_class WHERE oid = ANY ('{%s}') AND %s"
            .formatted(FAILED, oids, IS_REWRITTEN));
  }

  static boolean hasFailed(SqlFailure failure) {
    return String.valueOf(failure.refusal().getMessage()).contains(FAILED);
  }
}
