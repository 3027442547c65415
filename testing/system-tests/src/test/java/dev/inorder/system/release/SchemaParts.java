package dev.inorder.system.release;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parts of one service's schema on which a release's statements rely. */
record SchemaParts(List<Part> parts) {
  /**
   * Each row has a kind, the table or view, a name and a definition, with blanks between them. A
   * function's OID shows that it was dropped and created again, which loses its grants.
   */
  private static final String ON_POSTGRES =
      """
      WITH own AS (SELECT * FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relkind IN ('r', 'v', 'S'))
      SELECT 'relation', relname, relname, concat_ws(' ', relkind, relpersistence, relrowsecurity, pg_get_viewdef(oid)) FROM own
      UNION ALL
      SELECT 'column', relname, attname, concat_ws(' ', format_type(atttypid, atttypmod), attcollation, CASE WHEN attnotnull THEN 'NOT NULL' END,
        'DEFAULT ' || coalesce(pg_get_expr(adbin, adrelid), nullif(attidentity::text, '')))
      FROM own JOIN pg_attribute ON attrelid = own.oid AND attnum > 0 AND NOT attisdropped
        LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      UNION ALL
      SELECT 'constraint', relname, conname, pg_get_constraintdef(pg_constraint.oid)
      FROM own JOIN pg_constraint ON conrelid = own.oid AND contype NOT IN ('n', 't')
      UNION ALL
      SELECT 'index', relname, indexrelid::regclass::name, pg_get_indexdef(indexrelid) FROM own JOIN pg_index ON indrelid = own.oid
      UNION ALL
      SELECT 'trigger', relname, tgname, concat(tgenabled, ' ', pg_get_triggerdef(pg_trigger.oid))
      FROM own JOIN pg_trigger ON tgrelid = own.oid AND NOT tgisinternal
      UNION ALL
      SELECT 'type', '-', typname, oid::text FROM pg_type WHERE typnamespace = current_schema()::regnamespace
      UNION ALL
      SELECT 'function', '-', proname, concat_ws(' ', oid, prosecdef, pg_get_function_arguments(oid), pg_get_function_result(oid))
      FROM pg_proc WHERE pronamespace = current_schema()::regnamespace
      """;

  private static final String ON_SQLITE =
      """
      SELECT 'column', own.name, found.name,
        concat_ws(' ', found.type, iif("notnull", 'NOT NULL', NULL), 'DEFAULT ' || dflt_value, iif(pk, 'KEY', NULL))
      FROM sqlite_schema AS own, pragma_table_xinfo(own.name) AS found WHERE own.type IN ('table', 'view')
      UNION ALL
      SELECT 'constraint', own.name, "from", concat('REFERENCES ', "table", '() ON DELETE ', on_delete)
      FROM sqlite_schema AS own, pragma_foreign_key_list(own.name) WHERE own.type = 'table'
      UNION ALL
      SELECT type, tbl_name, name,
        coalesce(sql, 'CREATE UNIQUE ' || (SELECT group_concat(name) FROM pragma_index_info(own.name)))
      FROM sqlite_schema AS own
      """;

  /** A check with up to four levels of parentheses inside. */
  private static final Pattern CHECK =
      Pattern.compile(
          "(?i)CHECK\\s*" + "\\((?:[^()]++|".repeat(4) + "\\([^()]*\\)" + ")*\\)".repeat(4));

  private static final Pattern BLOCKS_DELETES =
      Pattern.compile("REFERENCES (\\w+)\\((?!.*ON DELETE CASCADE)");
  private static final Pattern CHANGES_ROWS =
      Pattern.compile(
          "(?i)\\b(?:UPDATE(?: OR \\w+)?|DELETE FROM|INTO|TRUNCATE(?: TABLE)?)\\s+(\\w+)");

  record Part(String kind, String table, String name, String definition) {
    /** How a list of exceptions names it. */
    String label() {
      return kind + " " + table + "." + name;
    }
  }

  static SchemaParts of(String url) throws SQLException {
    var rows = Release.rows(url, url.startsWith("jdbc:sqlite:") ? ON_SQLITE : ON_POSTGRES);
    return new SchemaParts(rows.stream().flatMap(SchemaParts::partsOf).toList());
  }

  /** SQLite has a table's checks only in its text. */
  private static Stream<Part> partsOf(String row) {
    var words = row.split(" ", 4);
    if (!words[0].equals("table")) {
      return Stream.of(new Part(words[0], words[1], words[2], words[3]));
    }
    return CHECK
        .matcher(words[3])
        .results()
        .map(check -> new Part("constraint", words[1], "check", check.group()));
  }

  /** What may break the release of these parts, after scripts have led to the later ones. */
  List<Part> endangeredBy(String scripts, SchemaParts later) {
    var changedRows =
        CHANGES_ROWS
            .matcher(scripts.replaceAll("(?m)^ *--.*", ""))
            .results()
            .filter(statement -> hasTable(statement.group(1)))
            .map(statement -> new Part("rows", statement.group(1), "*", statement.group()));
    return Stream.of(
            parts.stream().filter(part -> !later.parts.contains(part)),
            later.parts.stream().filter(part -> !parts.contains(part) && isRisky(part)),
            changedRows)
        .flatMap(each -> each)
        .toList();
  }

  private boolean isRisky(Part added) {
    return switch (added.kind) {
      case "column" -> hasTable(added.table) && added.definition.endsWith("NOT NULL");
      case "index" -> hasTable(added.table) && added.definition.startsWith("CREATE UNIQUE");
      case "trigger" -> hasTable(added.table);
      case "constraint" ->
          hasTable(added.table)
              || BLOCKS_DELETES
                  .matcher(added.definition)
                  .results()
                  .anyMatch(target -> hasTable(target.group(1)));
      // An overload makes calls ambiguous, and GRANT without argument types fail.
      case "function" -> parts.stream().anyMatch(part -> part.label().equals(added.label()));
      default -> false;
    };
  }

  private boolean hasTable(String name) {
    return parts.stream().anyMatch(part -> part.kind.equals("column") && part.table.equals(name));
  }
}
