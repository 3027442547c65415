package dev.inorder.storage.postgres.schema;

import static java.util.stream.Collectors.joining;

import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.release.Replicas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The statements that create and migrate a service's tables in the current schema. {@code Setup}
 * runs them, and {@link SchemaScript} prints them.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public record Ddl(Schema schema) {
  /** The SQLSTATE of an error whose message includes the remedy. */
  public static final String REFUSED = "IN000";

  /** What the schema of a source without a name adds to the first schema's name. */
  public static final String SOURCE_SUFFIX = "_[0-9a-f]{8}(_[0-9a-f]{4}){3}_[0-9a-f]{12}";

  /** The first schema of the consumer that a schema belongs to; null if it is not a source's. */
  private static final String FIRST_SCHEMA =
      "coalesce(nullif(current_setting('inorder.first_schema', true), ''), substring(%s FROM '^(.*)%s$'))";

  static final Pattern VIEW = Pattern.compile("(?m)^CREATE (?:OR REPLACE )?VIEW (\\w+)");
  private static final Pattern FUNCTION =
      Pattern.compile("(?m)^CREATE (?:OR REPLACE )?FUNCTION (\\w+)");

  private static final Map<Schema, String> FUNCTIONS_BY_SCHEMA = new ConcurrentHashMap<>();

  public static final String CREATE_IDENTITY =
      """
      CREATE TABLE identity (
        one        integer NOT NULL PRIMARY KEY CONSTRAINT identity_is_one_row CHECK (one = 1),
        id         text    NOT NULL,
        cluster    text    NOT NULL,
        service    integer NOT NULL,
        version    integer NOT NULL,
        is_whole   smallint NOT NULL CONSTRAINT identity_is_whole_is_a_flag CHECK (is_whole IN (0, 1)),
        -- Which opening of the file that this was filled from was the last.
        opening    bigint,
        created_at text    NOT NULL
      );
      -- The elements of a JSON array, and a part of one, by the names that SQLite has for them.
      CREATE FUNCTION json_each(list text) RETURNS TABLE (value text) LANGUAGE sql IMMUTABLE
      AS 'SELECT json_array_elements_text(list::json)';
      CREATE FUNCTION json_extract(element text, path text) RETURNS text LANGUAGE sql IMMUTABLE
      AS 'SELECT jsonb_path_query_first(element::jsonb, path::jsonpath) #>> ''{}''';
      """;

  /** This query names the server and the database. */
  public static final String CLUSTER =
      """
      SELECT system_identifier || '-' || (SELECT oid FROM pg_database WHERE datname = current_database())
      FROM pg_control_system()\
      """;

  private static final String INSERT_IDENTITY =
      """
      INSERT INTO identity (one, version, service, cluster, id, is_whole, created_at)
      VALUES (1, 0, %d, (%s),
      %s, %s, %s)\
      """;

  private static final String PIN_SEARCH_PATHS =
      """
      DO $$
      DECLARE
        routine regprocedure;
      BEGIN
        FOR routine IN
          SELECT oid FROM pg_proc, unnest(proconfig) AS setting
          WHERE pronamespace = to_regnamespace(quote_ident(current_schema())) AND proname = ANY (%s)
          AND starts_with(setting, 'search_path=') AND pg_has_role(proowner, 'USAGE')
          AND setting <> format('search_path=%%I, pg_temp', current_schema())
        LOOP
          EXECUTE format('ALTER FUNCTION %%s SET search_path = %%I, pg_temp', routine, current_schema());
        END LOOP;
      END $$\
      """;

  private static final String REQUIRE_OWNER =
      """
      DO $$
      DECLARE
        first_schema constant text := %s;
        first_owner constant regrole := (
          SELECT proowner FROM pg_proc
          WHERE pronamespace = to_regnamespace(quote_ident(first_schema)) AND proname = ANY (%s)
          AND prosecdef AND prorettype <> 'trigger'::regtype AND proowner <> to_regrole(quote_ident(current_user)) LIMIT 1);
      BEGIN
        IF first_owner IS NOT NULL THEN
          RAISE 'the schema %% must be created by %%, who owns the functions of %%; as that role, run the script of inorder schema for a node, or of inorder schema consumer --source',
            current_schema(), first_owner, first_schema USING ERRCODE = '%s';
        END IF;
      END $$\
      """;

  /**
   * The owner of a schema can replace what is in it, and its code would then run as the service.
   * This reads only the catalog.
   */
  private static final String FOREIGN_SOURCE =
      """
      SELECT format('the schema %%I belongs to the role %%s', own.nspname, own.nspowner::regrole)
      FROM pg_namespace AS own, pg_namespace AS first
      WHERE own.nspname = %s AND first.nspname = %s
      AND own.nspowner NOT IN (first.nspowner, to_regrole(quote_ident(current_user)))
      AND NOT %s
      AND NOT EXISTS (SELECT FROM pg_class WHERE relnamespace = own.oid AND relname = 'identity' AND %s)\
      """;

  private static final String IS_TRUSTED =
      """
      pg_has_role(%s, (
        SELECT known.relowner FROM pg_class AS known JOIN pg_namespace AS home ON home.oid = known.relnamespace
        WHERE home.nspname = %s AND known.relname = 'identity'), 'MEMBER')\
      """;

  /**
   * Any role could create a schema that is named like a source's. So a role is trusted with a
   * source only if it has the rights of the first source's owner. The arguments and the result are
   * SQL expressions, and the result is null if the first schema has no tables.
   */
  public static String isTrusted(String role, String firstSchema) {
    return IS_TRUSTED.formatted(role, firstSchema);
  }

  /**
   * Refuses the schema that an SQL expression names, if another role made it look like a source's.
   */
  public static Requirements.Check foreignSource(String name) {
    return new Requirements.Check(
        FOREIGN_SOURCE.formatted(
            name,
            FIRST_SCHEMA.formatted("own.nspname", SOURCE_SUFFIX),
            isTrusted("own.nspowner", "first.nspname"),
            isTrusted("relowner", "first.nspname")),
        "%s, so it cannot hold a source; drop it, or give it to the owner of the first source");
  }

  /**
   * Tells the checks of this transaction which first schema a named source belongs to. The argument
   * and the result are SQL expressions; an empty name stands for none.
   */
  public static String setFirstSchema(String name) {
    return "pg_catalog.set_config('inorder.first_schema', %s, true)".formatted(name);
  }

  /** Of several processes that start at once, one migrates and the others find it done. */
  public String lock() {
    return "DO $$ BEGIN PERFORM pg_advisory_xact_lock(%d); END $$"
        .formatted(schema.applicationId());
  }

  /**
   * The statement, if any, that refuses an upgrade beside a replica which could not run afterwards.
   *
   * @param searchPath empty if that of the services is unknown
   */
  public Optional<String> refuseOldReplicas(Optional<String> searchPath) {
    return schema.oldestRelease().map(oldest -> Replicas.refuseBefore(oldest, searchPath, REFUSED));
  }

  /** The arguments are SQL expressions. */
  public String insertIdentity(String id, String isWhole, String createdAt) {
    return INSERT_IDENTITY.formatted(schema.applicationId(), CLUSTER, id, isWhole, createdAt);
  }

  /** The statements that lead to a version from the one before. The last brings the functions. */
  public List<String> migration(int version) {
    var script = schema.script(version);
    var statements = new ArrayList<>(List.of(script));
    statements.addAll(Renames.moveDependents(script));
    if (version == schema.version()) {
      statements.addAll(schema.functionSources());
    }
    schema
        .declaration(version)
        .ifPresentOrElse(
            declared -> {
              statements.add("UPDATE identity SET schema_version = " + version);
              statements.add(declared.oldest().postgresStatement(schema));
            },
            () -> statements.add("UPDATE identity SET version = " + version));
    return statements;
  }

  /**
   * A function with a search path of its own may run with its owner's rights, so it must see only
   * this schema, also after the schema was renamed.
   */
  public String pinSearchPaths() {
    return PIN_SEARCH_PATHS.formatted(functions());
  }

  /** The first source's functions, such as {@code take}, ignore the schemas of other owners. */
  public String requireOwnerOfFirstSource() {
    return REQUIRE_OWNER.formatted(
        FIRST_SCHEMA.formatted("current_schema()", SOURCE_SUFFIX), functions(), REFUSED);
  }

  /** The names of the service's functions, as an SQL array. The schema may have users' too. */
  String functions() {
    return FUNCTIONS_BY_SCHEMA.computeIfAbsent(schema, key -> names(FUNCTION, allScripts()));
  }

  /** The same for its tables and views. */
  String relations() {
    return "%s || %s"
        .formatted(array(List.copyOf(Requirements.tables(schema))), names(VIEW, allScripts()));
  }

  /** The names of what a script creates, as an SQL array. */
  static String names(Pattern creation, String script) {
    return array(creation.matcher(script).results().map(found -> found.group(1)).toList());
  }

  private static String array(List<String> names) {
    return names.stream().distinct().collect(joining(", ", "'{", "}'::name[]"));
  }

  private String allScripts() {
    return IntStream.rangeClosed(1, schema.version())
        .mapToObj(schema::script)
        .collect(joining("\n", CREATE_IDENTITY, String.join("", schema.functionSources())));
  }

  /**
   * A migration may rename a table and put a view of the old name in its place. PostgreSQL leaves
   * users' grants and views with the table, so this moves them to the view. Columns can be dropped
   * from the table in a later script.
   */
  @SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
  static final class Renames {
    private static final Pattern RENAME =
        Pattern.compile("(?m)^ALTER TABLE (\\w+) RENAME TO (\\w+);");

    private static final String MOVE =
        """
        DO $$
        DECLARE
          old_name constant text := '%s';
          new_name constant text := '%s';
          own_views constant name[] := %s;
          dependent text;
          ddl text;
        BEGIN
        """;

    private static final String GRANTS_AND_VIEWS =
        """
          -- Grants of SELECT, unless the table has row-level security, which the view would bypass.
          FOR ddl IN
            SELECT format('GRANT SELECT %s ON %I TO %s', columns, old_name,
              CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
            FROM (
              SELECT '' AS columns, relacl AS acl FROM pg_class WHERE oid = to_regclass(new_name)
              UNION ALL
              SELECT format('(%I)', attname), attacl FROM pg_attribute
              WHERE attrelid = to_regclass(new_name)
              AND attname IN (SELECT attname FROM pg_attribute WHERE attrelid = to_regclass(old_name))
            ) AS granted, aclexplode(acl)
            WHERE privilege_type = 'SELECT'
            AND NOT (SELECT relrowsecurity FROM pg_class WHERE oid = to_regclass(new_name))
          LOOP
            EXECUTE ddl;
          END LOOP;
          -- The views that read the table, except the migration's own.
          FOR dependent, ddl IN
            SELECT DISTINCT reader.oid::regclass::text,
              format('CREATE OR REPLACE VIEW %s.%I %s AS %s', relnamespace::regnamespace, relname,
              'WITH (' || array_to_string(reloptions, ',') || ')',
              regexp_replace(pg_get_viewdef(reader.oid), '\\m' || new_name || '\\M', old_name, 'g'))
            FROM pg_depend JOIN pg_rewrite ON pg_rewrite.oid = objid
            JOIN pg_class AS reader ON reader.oid = ev_class
            WHERE classid = 'pg_rewrite'::regclass AND refobjid = to_regclass(new_name) AND relkind = 'v'
            AND NOT (pg_table_is_visible(reader.oid) AND relname = ANY (own_views))
          LOOP
            BEGIN
              EXECUTE ddl;
            EXCEPTION WHEN syntax_error_or_access_rule_violation OR data_exception THEN
              RAISE 'the migration cannot keep the view %', dependent USING DETAIL = SQLERRM,
                ERRCODE = 'dependent_objects_still_exist', HINT = 'Drop it, migrate, and create it again.';
            END;
          END LOOP;
        END $$\
        """;

    private Renames() {}

    /** The statements to run after the script. */
    static List<String> moveDependents(String script) {
      var own = Ddl.names(Ddl.VIEW, script);
      return RENAME
          .matcher(script)
          .results()
          .map(rename -> MOVE.formatted(rename.group(1), rename.group(2), own) + GRANTS_AND_VIEWS)
          .toList();
    }
  }
}
