package dev.inorder.system.schema;

import dev.inorder.storage.Snapshot;
import dev.inorder.system.schema.Catalog.Column;
import dev.inorder.system.schema.Catalog.Kind;
import dev.inorder.system.schema.Catalog.Relation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads {@code sqlite_schema}, which has the text of each statement, with its added columns. */
record SqliteCatalog(Snapshot view) {
  private static final String NAMES =
      "SELECT name FROM sqlite_schema WHERE type = ? AND name NOT GLOB 'sqlite_*'";
  private static final String STATEMENT =
      "SELECT sql FROM sqlite_schema WHERE name = ? AND type <> 'trigger'";
  private static final String COLUMN_COUNT = "SELECT count(*) FROM pragma_table_xinfo(?)";
  private static final String ATTACHMENTS =
      """
      SELECT sql FROM sqlite_schema
      WHERE tbl_name = ? AND type IN ('index', 'trigger') AND sql IS NOT NULL ORDER BY type, name\
      """;

  /** A string, a comment or any one character. */
  private static final Pattern TOKEN = Pattern.compile("'[^']*'|--.*|(?s:.)");

  Catalog read() {
    var relations = new ArrayList<Relation>();
    texts(NAMES, "table").forEach(name -> relations.add(table(name)));
    texts(NAMES, "view").forEach(name -> relations.add(view(name)));
    return new Catalog(relations, List.of());
  }

  private Relation table(String name) {
    var sql = texts(STATEMENT, name).getFirst();
    int end = sql.lastIndexOf(')');
    var parts = splitAtCommas(sql.substring(sql.indexOf('(') + 1, end));
    int count = view.one(COLUMN_COUNT, row -> (int) row.integer(1), name);
    var columns =
        parts.stream()
            .limit(count)
            .map(part -> part.split(" ", 2))
            .map(words -> new Column(words[0], words[1]))
            .toList();
    var constraints = parts.subList(count, parts.size());
    return new Relation(
        Kind.TABLE, name, columns, constraints, sql.substring(end + 1), texts(ATTACHMENTS, name));
  }

  private Relation view(String name) {
    var rest = texts(STATEMENT, name).getFirst().substring(("CREATE VIEW " + name).length());
    return new Relation(Kind.VIEW, name, List.of(), List.of(), rest, texts(ATTACHMENTS, name));
  }

  /** Returns a table's columns and constraints, each on one line and without comments. */
  private static List<String> splitAtCommas(String body) {
    var parts = new ArrayList<>(List.of(new StringBuilder()));
    int depth = 0;
    for (var tokens = TOKEN.matcher(body); tokens.find(); ) {
      var token = tokens.group();
      depth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
      if (depth == 0 && token.equals(",")) {
        parts.add(new StringBuilder());
      } else if (!token.startsWith("--")) {
        parts.getLast().append(token);
      }
    }
    return parts.stream()
        .map(part -> part.toString().strip().replaceAll("\\s+", " ").replace("( ", "("))
        .toList();
  }

  private List<String> texts(String sql, String argument) {
    return view.list(sql, row -> row.text(1), argument);
  }
}
