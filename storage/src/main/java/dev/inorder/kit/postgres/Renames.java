package dev.inorder.kit.postgres;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.SqlFailure;
import dev.inorder.kit.database.Statements;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A migration may rename a table and put a view of the old name in its place. PostgreSQL leaves
 * users' grants and views with the table, so this moves them to the view. Columns can be dropped
 * from the table in a later script.
 */
final class Renames {
  private static final Pattern RENAME =
      Pattern.compile("(?m)^ALTER TABLE (\\w+) RENAME TO (\\w+);");

  /** Grants of SELECT, unless the table has row-level security, which the view would bypass. */
  private static final String GRANTS =
      """
      SELECT format('GRANT SELECT %s ON %I TO %s', columns, ?1::text,
        CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
      FROM (
        SELECT '' AS columns, relacl AS acl FROM pg_class WHERE oid = to_regclass(?2)
        UNION ALL
        SELECT format('(%I)', attname), attacl FROM pg_attribute
        WHERE attrelid = to_regclass(?2)
        AND attname IN (SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(?1))
      ) AS granted, aclexplode(acl)
      WHERE privilege_type = 'SELECT'
      AND NOT (SELECT relrowsecurity FROM pg_class WHERE oid = to_regclass(?2))\
      """;

  /** The views that read the table, except the script's own. */
  private static final String VIEWS =
      """
      SELECT DISTINCT reader.oid::regclass::text,
        format('CREATE OR REPLACE VIEW %s %s AS %s', reader.oid::regclass,
        'WITH (' || array_to_string(reloptions, ',') || ')',
        regexp_replace(pg_get_viewdef(reader.oid), '\\m' || ?2 || '\\M', ?1, 'g'))
      FROM pg_depend JOIN pg_rewrite ON pg_rewrite.oid = objid
      JOIN pg_class AS reader ON reader.oid = ev_class
      WHERE classid = 'pg_rewrite'::regclass AND refobjid = to_regclass(?2) AND relkind = 'v'
      AND NOT (pg_table_is_visible(reader.oid) AND relname::text IN (?3))\
      """;

  private static final Pattern VIEW = Pattern.compile("(?m)^CREATE (?:OR REPLACE )?VIEW (\\w+)");

  private Renames() {}

  /** Call after the script has run. */
  static void moveDependents(Statements tx, String script) {
    var own = VIEW.matcher(script).results().map(view -> view.group(1)).toList();
    for (var rename : RENAME.matcher(script).results().toList()) {
      Object[] arguments = {rename.group(1), rename.group(2), own};
      tx.list(GRANTS, row -> row.text(1), arguments).forEach(tx::runScript);
      tx.list(VIEWS, row -> Map.entry(row.text(1), row.text(2)), arguments)
          .forEach(view -> replace(tx, view.getKey(), view.getValue()));
    }
  }

  private static void replace(Statements tx, String view, String ddl) {
    try {
      tx.runScript(ddl);
    } catch (SqlFailure e) {
      if (!SqlState.of(e).isOfTheStatement()) {
        throw e;
      }
      throw new DatabaseUnusable(
          "the migration cannot keep the view %s (%s); %s"
              .formatted(
                  view, SqlFailure.reason(e).lines().findFirst().orElse(""), Diagnosis.RECREATE));
    }
  }
}
