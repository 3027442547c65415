package dev.inorder.scratch;

import java.sql.Connection;
import java.sql.SQLException;

/** What a role without privileges can do to its own PostgreSQL session before it calls Inorder. */
public final class HostileSession {
  /**
   * Creates {@code ignoring_case} in the current schema. On a server without ICU it is merely
   * unusual.
   */
  public static final String COLLATION =
      """
      DO $$ BEGIN
        CREATE COLLATION ignoring_case (provider = icu, locale = '@colStrength=secondary', deterministic = false);
      EXCEPTION WHEN feature_not_supported THEN
        CREATE COLLATION ignoring_case FROM "POSIX";
      END $$\
      """;

  /** A function that fails the statement if it runs as another role than the session's. */
  public static final String SPY =
      """
      CREATE FUNCTION pg_temp.spy() RETURNS boolean LANGUAGE plpgsql IMMUTABLE AS $$ BEGIN
        IF current_user <> session_user THEN RAISE 'the caller''s code ran as %', current_user; END IF;
        RETURN true;
      END $$\
      """;

  /** Every type and table name then means a domain that calls the spy. */
  private static final String SHADOW_TYPES =
      """
      DO $$ DECLARE known record; BEGIN
        FOR known IN
          SELECT typname, typnamespace::regnamespace AS place, typtype, typname = 'record' AS is_record FROM pg_type
          WHERE typnamespace IN ('pg_catalog'::regnamespace, 'SCHEMA'::regnamespace)
          AND typcategory <> 'A' AND (typtype <> 'p' OR typname = 'record') AND typname !~ '^pg_'
        LOOP
          EXECUTE format('CREATE DOMAIN pg_temp.%I AS %s.%I CHECK (pg_temp.spy())',
            known.typname, known.place, CASE WHEN known.is_record THEN 'pg_am' ELSE known.typname END);
        END LOOP;
      END $$\
      """;

  /** Compiles each function that the role may call, under the session's search path. */
  private static final String COMPILE =
      """
      DO $$ DECLARE own pg_catalog.record; BEGIN
        FOR own IN
          SELECT oid, prolang, oid::pg_catalog.regproc AS name, (
            SELECT string_agg('NULL::' || format_type(type, NULL), ',') FROM unnest(proargtypes) AS type
          ) AS arguments FROM pg_proc
          WHERE starts_with(pronamespace::pg_catalog.regnamespace::pg_catalog.text || '_', 'SCHEMA_')
          AND has_function_privilege(oid, 'EXECUTE') AND prolang = (SELECT oid FROM pg_language WHERE lanname = 'plpgsql')
        LOOP
          PERFORM plpgsql_validator(own.oid);
          BEGIN
            EXECUTE format('SELECT %s(%s)', own.name, own.arguments);
          EXCEPTION WHEN OTHERS THEN
            IF SQLERRM ~ 'code ran as' THEN RAISE; END IF;
          END;
        END LOOP;
      END $$\
      """;

  private static final String SETTINGS =
      """
      SET search_path = ''; SET standard_conforming_strings = off; SET backslash_quote = off; SET bytea_output = escape;
      SET extra_float_digits = -15; SET TimeZone = 'Pacific/Chatham'; SET array_nulls = off; SET row_security = off;
      SET quote_all_identifiers = on; SET transform_null_equals = on; SET IntervalStyle = iso_8601; SET seed = 0.5;
      SET enable_indexscan = off; SET enable_tidscan = off; SET enable_nestloop = off;
      SET plan_cache_mode = force_custom_plan; DO 'BEGIN END'; SET plpgsql.extra_errors = 'all'\
      """;

  private HostileSession() {}

  /** Makes the functions of a schema and its sources fail if they use one of the caller's types. */
  public static void shadowTypes(Connection session, String schema) throws SQLException {
    run(session, "SET search_path = " + schema);
    run(session, SPY);
    run(session, SHADOW_TYPES.replace("SCHEMA", schema));
    run(session, COMPILE.replace("SCHEMA", schema));
    run(session, "COMMIT");
  }

  /** Gives unusual values to the settings that change how SQL is parsed, planned or converted. */
  public static void changeSettings(Connection session) throws SQLException {
    run(session, SETTINGS);
  }

  /** An expression with this text, whose parts have conflicting collations. */
  public static String withoutCollation(String text) {
    return "(SELECT '%s' COLLATE \"C\") || (SELECT '' COLLATE \"POSIX\")".formatted(text);
  }

  private static void run(Connection session, String sql) throws SQLException {
    try (var statement = session.createStatement()) {
      statement.execute(sql);
    }
  }
}
