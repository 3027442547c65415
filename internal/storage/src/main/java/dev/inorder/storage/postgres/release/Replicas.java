package dev.inorder.storage.postgres.release;

import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.kit.service.Version;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Optional;

/**
 * Finds the releases that are serving a schema, by the last statement of each session. That needs
 * no help from them, so it also finds those that do not stop when a database becomes too new for
 * them. It sees only the sessions of roles whose activity this one may read.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class Replicas {
  private static final String MAY_LOOK =
      """
      SELECT 1 WHERE has_table_privilege('pg_catalog.pg_stat_activity', 'SELECT')
      AND has_function_privilege('pg_catalog.pg_stat_get_activity(integer)', 'EXECUTE')\
      """;

  /**
   * Before release 0.5, statements end with the {@link #comment} without a version, or have no
   * comment. The latter are known only by how they begin a transaction, which does not tell the
   * schema. A pooler's session outlives its client, and therefore counts only while it is in use.
   */
  private static final String FIND =
      """
      SELECT DISTINCT ON (version, address) version,
        format('a replica of Inorder %%s at %%s', coalesce(nullif(version, '0.0'), 'before 0.5'), address) AS name, pid
      FROM (
        SELECT pid, coalesce(host(client_addr), 'a local socket') AS address,
          CASE WHEN query ~ ' -- %1$s$'
            OR starts_with(query, 'SELECT CAST(date_part(''epoch'', pg_postmaster_start_time())')
              AND strpos(query, '''jit'', ''off'', true),' || chr(10) || '    set_config(''client_min') > 0 THEN '0.0'
            ELSE substring(query FROM ' -- %1$s inorder ([0-9]{1,9}[.][0-9]{1,9}[.][-.0-9A-Za-z]+)$')
          END AS version
        FROM pg_stat_activity
        WHERE datname = current_database() AND query_start > clock_timestamp() - interval '10 s'
      ) AS session WHERE version IS NOT NULL ORDER BY version, address, pid\
      """;

  /** One look misses a replica whose sessions have all ended on another statement. */
  private static final String REFUSE =
      """
      DO $$
      DECLARE
        replica pg_catalog.record;
      BEGIN
        FOR look IN 1 .. 10 LOOP
          EXIT WHEN NOT EXISTS (%s);
          PERFORM pg_stat_clear_snapshot();
          SELECT * INTO replica FROM (%s) AS running
          WHERE CAST((string_to_array(version, '.'))[1:2] AS integer[]) < ARRAY[%d, %d];
          IF FOUND THEN
            RAISE 'the upgrade has changed nothing, because %% (server process %%) is using the database; %s',
              replica.name, replica.pid USING ERRCODE = '%s';
          END IF;
          PERFORM pg_sleep(0.03);
        END LOOP;
      END $$\
      """;

  /** A script does not know the search paths that the services use. */
  private static final String ANY_SCHEMA = "-{0,1}[0-9]{6,10}";

  private Replicas() {}

  /** The services of one version that connect from one address, and one of their sessions. */
  record Replica(String version, String name, long pid) {
    boolean isBefore(ReleaseNumber release) {
      return ReleaseNumber.of(version).isBefore(release);
    }

    @Override
    public String toString() {
      return "%s (server process %d)".formatted(name, pid);
    }
  }

  /**
   * What ends this release's statements. PostgreSQL plans a prepared statement again whenever the
   * search path differs, so schemas that share a connection each get their own text.
   */
  public static String comment(String searchPath) {
    return " -- " + searchPath.hashCode() + " inorder " + Version.CURRENT;
  }

  /**
   * A statement that fails with an SQLSTATE if a release before another one is running.
   *
   * @param searchPath of the schema in question; empty for all schemas of the database
   */
  public static String refuseBefore(
      ReleaseNumber oldest, Optional<String> searchPath, String state) {
    var schema = searchPath.map(path -> String.valueOf(path.hashCode())).orElse(ANY_SCHEMA);
    return REFUSE.formatted(
        MAY_LOOK,
        FIND.formatted(schema),
        oldest.major(),
        oldest.minor(),
        Version.UPGRADE_STEP,
        state);
  }

  /** Whether the role may read the sessions. Otherwise {@link #older} fails. */
  static boolean mayLook(Snapshot view) {
    return view.exists(MAY_LOOK);
  }

  /** Those of earlier releases than this one. */
  static List<Replica> older(Snapshot view, String searchPath) {
    return view
        .list(
            FIND.formatted(searchPath.hashCode()),
            row -> new Replica(row.text(1), row.text(2), row.integer(3)))
        .stream()
        .filter(replica -> replica.isBefore(ReleaseNumber.CURRENT))
        .toList();
  }
}
