package dev.inorder.system.release;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The parts of one service's schema on which a release's statements rely. */
record SchemaParts(List<Part> parts) {
  /** Each row has a kind, the table or view, a name and a definition, with blanks between them. */
  private static final String ON_POSTGRES =
      """
      WITH own AS (SELECT oid, relname FROM pg_class WHERE relnamespace = current_schema()::regnamespace AND relkind IN ('r', 'v'))
      SELECT 'column', relname, attname, concat_ws(' ', format_type(atttypid, atttypmod), CASE WHEN attnotnull THEN 'NOT NULL' END,
        'DEFAULT ' || coalesce(pg_get_expr(adbin, adrelid), nullif(attidentity::text, '')))
      FROM own JOIN pg_attribute ON attrelid = own.oid AND attnum > 0 AND NOT attisdropped
        LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      UNION ALL
      SELECT 'constraint', relname, conname, pg_get_constraintdef(pg_constraint.oid)
      FROM own JOIN pg_constraint ON conrelid = own.oid AND contype <> 'n'
      UNION ALL
      SELECT CASE WHEN indisunique THEN 'constraint' ELSE 'index' END, relname, indexrelid::regclass::name,
        substring(pg_get_indexdef(indexrelid) FROM '[(].*')
      FROM own JOIN pg_index ON indrelid = own.oid
      UNION ALL
      SELECT 'trigger', relname, tgname, pg_get_triggerdef(pg_trigger.oid)
      FROM own JOIN pg_trigger ON tgrelid = own.oid AND NOT tgisinternal
      UNION ALL
      SELECT 'function', '-', proname, concat('(', pg_get_function_arguments(oid), ') ', pg_get_function_result(oid))
      FROM pg_proc WHERE pronamespace = current_schema()::regnamespace
      """;

  private static final String ON_SQLITE =
      """
      SELECT 'column', own.name, found.name,
        concat_ws(' ', found.type, iif("notnull", 'NOT NULL', NULL), 'DEFAULT ' || dflt_value, iif(pk, 'KEY', NULL))
      FROM sqlite_schema AS own, pragma_table_xinfo(own.name) AS found WHERE own.type IN ('table', 'view')
      UNION ALL
      SELECT iif("unique", 'constraint', 'index'), own.name, found.name, (SELECT group_concat(name) FROM pragma_index_info(found.name))
      FROM sqlite_schema AS own, pragma_index_list(own.name) AS found WHERE own.type = 'table'
      UNION ALL
      SELECT 'constraint', own.name, '-', concat('(', "from", ') REFERENCES ', "table", '() ON DELETE ', on_delete)
      FROM sqlite_schema AS own, pragma_foreign_key_list(own.name) WHERE own.type = 'table'
      UNION ALL
      SELECT type, tbl_name, name, sql FROM sqlite_schema WHERE type IN ('trigger', 'table')
      """;

  /** A check with up to four levels of parentheses inside. */
  private static final Pattern CHECK =
      Pattern.compile("CHECK " + "\\((?:[^()]++|".repeat(4) + "\\([^()]*\\)" + ")*\\)".repeat(4));

  private static final Pattern BLOCKS_DELETES =
      Pattern.compile("REFERENCES (\\w+)\\((?!.*ON DELETE (CASCADE|SET NULL))");

  record Part(String kind, String table, String name, String definition) {}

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
        .map(check -> new Part("constraint", words[1], "-", check.group()));
  }

  /** What would break the release of these parts, if it ran on the later ones. */
  List<String> brokenBy(SchemaParts later) {
    List<String> faults = new ArrayList<>();
    parts.stream()
        .filter(part -> !later.parts.contains(part))
        .forEach(part -> faults.add("removed or changed: " + part));
    later.parts.stream()
        .filter(part -> !parts.contains(part) && mayFailStatements(part))
        .forEach(part -> faults.add("may fail the release's statements: " + part));
    return faults;
  }

  private boolean mayFailStatements(Part added) {
    var columns = names("column", added.table);
    return switch (added.kind) {
      case "column" -> !columns.isEmpty() && added.definition.endsWith("NOT NULL");
      case "constraint" ->
          Stream.of(added.definition.split("\\W+")).anyMatch(columns::contains)
              || BLOCKS_DELETES
                  .matcher(added.definition)
                  .results()
                  .anyMatch(target -> !names("column", target.group(1)).isEmpty());
      // An overload makes calls ambiguous, and GRANT without argument types fail.
      case "function" -> names("function", added.table).contains(added.name);
      default -> false;
    };
  }

  private List<String> names(String kind, String table) {
    return parts.stream()
        .filter(part -> part.kind.equals(kind) && part.table.equals(table))
        .map(Part::name)
        .toList();
  }
}
