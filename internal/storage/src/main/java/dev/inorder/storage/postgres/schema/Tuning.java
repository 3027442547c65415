package dev.inorder.storage.postgres.schema;

import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds changes to a service's tables with which events could be lost, repeated or reordered. */
public final class Tuning {
  /** Each branch gives a cause and the statement that undoes it. It reads only the catalog. */
  private static final String FAULT =
      """
      WITH own AS (
        SELECT pg_class.oid, relname, relnamespace, relowner, relpersistence, relrowsecurity, relforcerowsecurity,
          format('%I.%I', nspname, relname) AS name
        FROM pg_class JOIN pg_namespace ON pg_namespace.oid = relnamespace
        WHERE nspname = current_schema() AND relname = ANY (?1::text[]::name[])
      ), counter AS (
        SELECT own.oid AS target, pg_sequence.*
        FROM own JOIN pg_depend ON refclassid = 'pg_class'::regclass AND refobjid = own.oid
          JOIN pg_attribute ON attrelid = own.oid AND attnum = refobjsubid AND attname = 'position'
          JOIN pg_sequence ON classid = 'pg_class'::regclass AND seqrelid = objid
      )
      SELECT format('the table %1$s is unlogged, so a crash would empty it; run ALTER TABLE %1$s SET LOGGED', name)
      FROM own WHERE relpersistence = 'u'
      UNION ALL
      SELECT format('row-level security may hide rows of %1$s; run ALTER TABLE %1$s DISABLE ROW LEVEL SECURITY', name)
      FROM own WHERE row_security_active(oid) OR relrowsecurity AND EXISTS (
        SELECT FROM pg_trigger JOIN pg_proc ON pg_proc.oid = tgfoid AND prosecdef JOIN pg_roles ON pg_roles.oid = proowner
        WHERE tgrelid IN (SELECT oid FROM own) AND tgname = ANY (?2::text[]::name[]) AND NOT (rolsuper OR rolbypassrls)
        AND (relforcerowsecurity OR NOT pg_has_role(proowner, relowner, 'USAGE')))
      UNION ALL
      SELECT format('the trigger %2$I is disabled; run ALTER TABLE %1$s ENABLE TRIGGER %2$I', name, tgname)
      FROM own JOIN pg_trigger ON tgrelid = own.oid WHERE tgenabled IN ('D', 'R') AND tgname = ANY (?2::text[]::name[])
      UNION ALL
      SELECT format('the sequence %1$s must count upwards and cache at most 10000 values;'
        || ' run ALTER SEQUENCE %1$s INCREMENT 1 CACHE 1 NO CYCLE NO MAXVALUE', (pg_identify_object('pg_class'::regclass, seqrelid, 0)).identity)
      FROM counter WHERE seqcache > 10000 OR seqincrement < 0 OR seqcycle AND seqmax < 2 ^ 62
      UNION ALL
      SELECT 'the owner of the triggers lacks privileges; run ' || string_agg(DISTINCT format('GRANT %s TO %s', missing, proowner::regrole), '; ')
      FROM own JOIN pg_trigger ON tgrelid = own.oid AND tgname = ANY (?2::text[]::name[])
        JOIN pg_proc ON pg_proc.oid = tgfoid AND prosecdef, LATERAL (
          SELECT 'USAGE ON SCHEMA ' || relnamespace::regnamespace WHERE NOT has_schema_privilege(proowner, relnamespace, 'USAGE')
          UNION ALL
          SELECT 'SELECT ON ' || name WHERE NOT has_table_privilege(proowner, own.oid, 'SELECT')
          UNION ALL
          SELECT 'USAGE, UPDATE ON SEQUENCE ' || (pg_identify_object('pg_class'::regclass, seqrelid, 0)).identity FROM pg_sequence
          WHERE seqrelid = ANY (ARRAY(
            SELECT seqrelid FROM counter WHERE target = own.oid
            UNION ALL
            SELECT oid FROM pg_class WHERE relname = CAST(own.relname || '_high_water_mark' AS name) AND relnamespace = own.relnamespace))
          AND NOT (has_sequence_privilege(proowner, seqrelid, 'SELECT, USAGE') AND has_sequence_privilege(proowner, seqrelid, 'UPDATE'))
        ) AS needed (missing)
      HAVING count(*) > 0
      UNION ALL
      SELECT format('the collation of %1$s.%2$I treats different IDs as equal;'
        || ' run ALTER TABLE %1$s ALTER %2$I TYPE text COLLATE "C"', name, attname)
      FROM own JOIN pg_attribute ON attrelid = own.oid JOIN pg_collation ON pg_collation.oid = attcollation
      WHERE attname IN ('flow_id', 'event_id') AND NOT collisdeterministic
      UNION ALL
      SELECT format('the table %1$s has lost its unique key on (%2$s); run ALTER TABLE %1$s ADD %3$s (%2$s)', name, columns, kind)
      FROM own JOIN unnest(?3::text[], ?4::text[], ?5::text[]) AS wanted (relation, columns, kind) ON relation = relname
      WHERE NOT EXISTS (
        SELECT FROM pg_index WHERE indrelid = own.oid AND indisunique AND indisvalid AND indpred IS NULL AND indexprs IS NULL
        AND string_to_array(columns, ', ') @> ARRAY(
          SELECT CAST(attname AS text) COLLATE "default" FROM pg_attribute WHERE attrelid = own.oid AND attnum = ANY (indkey[0:indnkeyatts - 1])))
      LIMIT 1\
      """;

  private static final Pattern TRIGGER = Pattern.compile("CREATE TRIGGER (\\w+)");

  private static final Map<Schema, Tuning> BY_SCHEMA = new ConcurrentHashMap<>();

  private final Object[] arguments;

  public static Tuning of(Schema schema) {
    return BY_SCHEMA.computeIfAbsent(schema, Tuning::new);
  }

  private Tuning(Schema schema) {
    var scripts = IntStream.rangeClosed(1, schema.version()).mapToObj(schema::script).toList();
    var keys = UniqueKey.after(scripts);
    List<String> triggers =
        scripts.stream()
            .flatMap(script -> TRIGGER.matcher(script).results())
            .map(found -> found.group(1))
            .toList();
    this.arguments =
        Stream.of(
                new TextArray(List.copyOf(Requirements.tables(schema))),
                new TextArray(triggers),
                TextArray.of(keys, UniqueKey::table),
                TextArray.of(keys, UniqueKey::columns),
                TextArray.of(keys, UniqueKey::kind))
            .toArray();
  }

  /** The first such change, with its remedy. */
  public Optional<String> fault(Snapshot view) {
    view.reusePlans();
    return view.find(FAULT, row -> row.text(1), arguments);
  }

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
        Pattern.compile(
            "^\\s*+(\\w*).*?(PRIMARY KEY|CONSTRAINT \\w+ UNIQUE)(?: \\(([\\w, ]+)\\))?");

    /** The keys that are left after some scripts, which have at most one key in a line. */
    static List<UniqueKey> after(List<String> scripts) {
      List<UniqueKey> keys = new ArrayList<>();
      var table = "";
      var ddl =
          String.join("\n", scripts)
              .replaceAll("--.*", "")
              .replace("TABLE IF NOT EXISTS", "TABLE")
              .replaceAll("CREATE TABLE \\w+ \\(", "$0\n");
      // The patterns are slow, and most lines belong to functions.
      var lines =
          ddl.lines()
              .filter(line ->
                  line.contains("TABLE") || line.contains("CONSTRAINT") || line.contains(PRIMARY));
      for (var line : lines.toList()) {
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
}
