package dev.inorder.storage.postgres.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * A primary key or a unique constraint that a migration declares.
 *
 * @param kind as it follows {@code ALTER TABLE ... ADD}
 */
record UniqueKey(String table, String columns, String kind) {
  private static final String PRIMARY = "PRIMARY KEY";
  private static final Pattern TABLE = Pattern.compile("^(?:CREATE|ALTER) TABLE (\\w+)");
  private static final Pattern RENAME = Pattern.compile("^ALTER TABLE \\w+ RENAME TO (\\w+)");
  private static final Pattern DROP = Pattern.compile("DROP CONSTRAINT (\\w+)");
  private static final Pattern KEY =
      Pattern.compile("^\\s*(\\w*).*?(PRIMARY KEY|CONSTRAINT \\w+ UNIQUE)(?: \\(([\\w, ]+)\\))?");

  /** The keys that are left after some scripts, which have at most one key in a line. */
  static List<UniqueKey> after(List<String> scripts) {
    List<UniqueKey> keys = new ArrayList<>();
    var table = "";
    var ddl =
        String.join("\n", scripts)
            .replaceAll("--.*", "")
            .replaceAll("CREATE TABLE \\w+ \\(", "$0\n");
    for (var line : ddl.lines().toList()) {
      var named = TABLE.matcher(line);
      table = named.find() ? named.group(1) : table;
      apply(keys, table, line);
    }
    return keys;
  }

  private static void apply(List<UniqueKey> keys, String table, String line) {
    var rename = RENAME.matcher(line);
    if (rename.find()) {
      keys.replaceAll(key ->
          key.table.equals(table) ? new UniqueKey(rename.group(1), key.columns, key.kind) : key);
    }
    DROP.matcher(line)
        .results()
        .map(found -> found.group(1))
        .map(name -> name.endsWith("_pkey") ? PRIMARY : "CONSTRAINT " + name + " UNIQUE")
        .forEach(kind -> keys.removeIf(key -> key.table.equals(table) && key.kind.equals(kind)));
    var found = KEY.matcher(line);
    if (found.find()) {
      keys.removeIf(key -> key.table.equals(table) && key.kind.equals(found.group(2)));
      keys.add(
          new UniqueKey(
              table, Objects.requireNonNullElse(found.group(3), found.group(1)), found.group(2)));
    }
  }
}
