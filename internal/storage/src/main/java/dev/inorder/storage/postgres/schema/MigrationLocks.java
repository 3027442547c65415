package dev.inorder.storage.postgres.schema;

import static java.util.stream.Collectors.joining;

import dev.inorder.storage.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Locks the tables and views that an upgrade changes, before it changes any, and without making
 * another transaction fail. It is PL/pgSQL, because a migration tool runs it too. Decision 0047
 * explains the steps.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class MigrationLocks {
  /** The statements that lock a relation against readers or writers. */
  private static final Pattern CHANGE =
      Pattern.compile(
          "\\b(?:(?:ALTER|DROP|REPLACE) (?:TABLE|VIEW)(?: IF EXISTS| ONLY)*|TRUNCATE|REFERENCES|(?:INDEX|TRIGGER) [^;]*?\\bON) (\\w+(?:, \\w+)*)");

  private static final String CHANGED =
      """
      ARRAY(
        SELECT own.oid::regclass FROM unnest('{%s}'::name[], '{%s}'::integer[]) WITH ORDINALITY AS listed (name, version, rank)
        JOIN pg_class AS own ON relname = listed.name AND relnamespace = to_regnamespace(quote_ident(current_schema()))
        WHERE listed.version > %s ORDER BY relkind <> 'v', rank)\
      """;

  /** The other transactions that hold one of the relations in an array. */
  private static final String HOLDERS =
      """
      pg_locks WHERE granted AND mode <> 'SIReadLock' AND pid IS DISTINCT FROM pg_backend_pid()
      AND database = (SELECT oid FROM pg_database WHERE datname = current_database()) AND relation = ANY (%s)\
      """;

  /** Whether one of those waits for this transaction, directly or behind others. */
  private static final String WOULD_DEADLOCK =
      """
      pg_backend_pid() IN (
        WITH RECURSIVE chain (pid) AS (SELECT pid FROM %s UNION SELECT unnest(pg_blocking_pids(pid)) FROM chain)
        SELECT pid FROM chain)\
      """
          .formatted(HOLDERS);

  private static final String ACQUIRE =
      """
      DECLARE
        needed constant pg_catalog.regclass[] := %1$s;
        callers_timeout constant pg_catalog.text := current_setting('lock_timeout');
        -- The first wait outlasts the default deadlock_timeout, after which autovacuum gives way.
        first_ms integer := 1200;
        -- A later wait ends before anyone whom it blocks looks for a deadlock.
        later_ms constant integer := (SELECT greatest(1, least(500, setting::integer / 2)) FROM pg_settings WHERE name = 'deadlock_timeout');
        failed_rounds integer := 0;
        holders pg_catalog.text[];
        holder pg_catalog.record;
        ordered pg_catalog.regclass[];
        next_one pg_catalog.regclass;
      BEGIN
        <<rounds>>
        WHILE cardinality(needed) > 0 LOOP
          -- The transactions that are open now end first. A lock request would hold up every call behind a slow one.
          holders := ARRAY(SELECT virtualtransaction FROM %2$s AND (failed_rounds > 0 OR mode <> 'ShareUpdateExclusiveLock'));
          FOR tick IN 1 .. %3$d * 20 LOOP
            SELECT pid, relation::regclass INTO holder FROM %2$s AND virtualtransaction = ANY (holders) LIMIT 1;
            EXIT WHEN NOT FOUND;
            IF %4$s THEN
              RAISE 'the upgrade needs a transaction of its own, because the application is waiting for locks that this one took earlier';
            ELSIF tick %% 200 = 20 THEN
              PERFORM pg_stat_clear_snapshot();
              RAISE WARNING 'the upgrade is waiting for %%, which uses %%; calls continue meanwhile', coalesce(
                (SELECT format('the transaction of process %%s (%%s)', pid, concat_ws(', ', 'role ' || usename, nullif(application_name, '')))
                  FROM pg_stat_activity WHERE pid = holder.pid), 'a prepared transaction'), holder.relation;
            END IF;
            PERFORM pg_sleep(0.05);
          END LOOP;
          IF clock_timestamp() > now() + interval '%3$d s' THEN
            RAISE 'the upgrade could not lock %% in time; end the transactions that use them', needed;
          END IF;

          ordered := needed;
          FOR attempt IN 1 .. 10 LOOP
            BEGIN
              FOREACH next_one IN ARRAY ordered LOOP
                IF next_one <> ordered[1] AND %5$s THEN
                  RAISE lock_not_available;
                END IF;
                PERFORM set_config('lock_timeout', CASE next_one WHEN ordered[1] THEN first_ms ELSE later_ms END::text, true);
                -- LOCK on a view would also wait for its tables. Keeping its owner locks the view alone.
                EXECUTE (SELECT format(CASE relkind WHEN 'v' THEN 'ALTER VIEW %%s OWNER TO %%s' ELSE 'LOCK TABLE %%s' END,
                  next_one, relowner::regrole) FROM pg_class WHERE oid = next_one);
              END LOOP;
              EXIT rounds;
            EXCEPTION WHEN lock_not_available OR deadlock_detected THEN
              -- All locks are released here. Whoever held this one wants the others after it, so it goes first.
              IF next_one = ordered[1] THEN
                first_ms := least(2 * first_ms, 30000);
                EXIT;
              END IF;
              ordered := next_one || array_remove(ordered, next_one);
            END;
          END LOOP;
          IF failed_rounds %% 10 = 0 THEN
            RAISE WARNING 'the upgrade could not lock %%, which other transactions keep using; it will try again', next_one;
          END IF;
          failed_rounds := failed_rounds + 1;
          PERFORM pg_sleep(1);
        END LOOP;
        PERFORM set_config('lock_timeout', callers_timeout, true);
      END;\
      """;

  private MigrationLocks() {}

  /**
   * The relations of the current schema that the migrations after a version change, in the order in
   * which to lock them. Views go first, because a query locks a view before its tables. The
   * argument and the result are SQL expressions.
   */
  public static String changedAfter(Schema schema, String version) {
    var lastChange = new LinkedHashMap<String, Integer>();
    for (int next = 1; next <= schema.version(); next++) {
      var changed = changedBy(schema.script(next).replaceAll("(?m)^ *--.*", ""));
      for (var name :
          changed.isEmpty()
              ? changed
              : Stream.concat(schema.lockedFirst().stream(), changed.stream()).toList()) {
        lastChange.put(name, next);
      }
    }
    return CHANGED.formatted(
        String.join(",", lastChange.keySet()),
        lastChange.values().stream().map(String::valueOf).collect(joining(",")),
        version);
  }

  /** A table that the script itself creates is not in use yet. */
  private static List<String> changedBy(String script) {
    return CHANGE
        .matcher(script)
        .results()
        .flatMap(change -> Stream.of(change.group(1).split(", ")))
        .filter(name -> !script.contains("CREATE TABLE " + name + " ("))
        .toList();
  }

  /** A block that returns once it has locked the relations that an SQL expression lists. */
  public static String acquire(String relations) {
    return ACQUIRE.formatted(
        relations,
        HOLDERS.formatted("needed"),
        Schema.MIGRATION_TIMEOUT.toSeconds(),
        WOULD_DEADLOCK.formatted("needed"),
        WOULD_DEADLOCK.formatted("ARRAY[next_one]"));
  }
}
