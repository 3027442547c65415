package dev.inorder.storage.postgres.schema;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** What a database must offer. Each check throws {@link DatabaseUnusable} with the remedy. */
public final class Requirements {
  static final Check VERSION =
      new Check(
          """
          SELECT current_setting('server_version')
          WHERE CAST(current_setting('server_version_num') AS integer) < 130000\
          """,
          "the server runs PostgreSQL %s; upgrade it to 13 or newer");
  public static final Check UNICODE =
      new Check(
          "SELECT getdatabaseencoding() WHERE getdatabaseencoding() NOT IN ('UTF8', 'SQL_ASCII')",
          "its encoding %s cannot store every payload; create the database with ENCODING 'UTF8'");
  private static final Check WRITABLE =
      new Check(
          "SELECT 1 WHERE current_setting('transaction_read_only') = 'on'",
          "the server is read-only; connect to the primary, with default_transaction_read_only off");

  private static final String TABLES =
      """
      SELECT relname, has_table_privilege(oid, 'SELECT') AND has_table_privilege(oid, 'INSERT, UPDATE')
      FROM pg_class WHERE relnamespace = to_regnamespace(quote_ident(current_schema())) AND relname = ANY (?::text[]::name[])\
      """;
  private static final Pattern TABLE_DDL =
      Pattern.compile(
          "(?m)^(?:CREATE TABLE (?:IF NOT EXISTS )?(\\w+) \\(|DROP TABLE (\\w+)|ALTER TABLE (\\w+) RENAME TO (\\w+))");

  private static final Map<Schema, Map<String, String>> TABLES_BY_SCHEMA =
      new ConcurrentHashMap<>();

  private Requirements() {}

  /** Fails if the query returns a value, which replaces {@code %s} in the message. */
  public record Check(String query, String message) {
    public void require(Snapshot tx, Object... arguments) {
      var found = tx.find(query, row -> row.text(1), arguments);
      if (found.isPresent()) {
        throw new DatabaseUnusable(message.replace("%s", found.get()));
      }
    }
  }

  public static void requireWritableServer(Snapshot tx) {
    VERSION.require(tx);
    WRITABLE.require(tx);
  }

  public static void requireTables(Snapshot tx, Schema schema) {
    var isUsable =
        tx.map(
            TABLES,
            row -> row.text(1),
            row -> row.flag(2),
            new TextArray(List.copyOf(tables(schema))));
    for (var table : tables(schema)) {
      if (!isUsable.containsKey(table)) {
        throw new DatabaseUnusable(
            "the table %s is missing; restore the database from a backup".formatted(table));
      }
      if (!isUsable.get(table)) {
        throw new DatabaseUnusable(
            "the database user lacks privileges on the table %s; as its owner, run the script that inorder schema --grant ROLE prints for the node, or that of inorder schema SERVICE --from %d --grant ROLE"
                .formatted(table, schema.version()));
      }
    }
  }

  /** The tables that the migrations leave, oldest first. The schema may have users' tables, too. */
  public static Set<String> tables(Schema schema) {
    return new LinkedHashSet<>(tablesByFirstName(schema).values());
  }

  /** The same, by the name that each was created with. A renamed one has a view of that name. */
  static Map<String, String> tablesByFirstName(Schema schema) {
    return TABLES_BY_SCHEMA.computeIfAbsent(schema, Requirements::findTables);
  }

  private static Map<String, String> findTables(Schema schema) {
    var tables = new LinkedHashMap<>(Map.of("identity", "identity"));
    for (int version = 1; version <= schema.version(); version++) {
      for (var ddl = TABLE_DDL.matcher(schema.script(version)); ddl.find(); ) {
        if (ddl.group(1) != null) {
          tables.put(ddl.group(1), ddl.group(1));
        } else if (ddl.group(2) != null) {
          tables.remove(ddl.group(2));
        } else {
          tables.put(ddl.group(3), ddl.group(4));
        }
      }
    }
    return Collections.unmodifiableMap(tables);
  }
}
