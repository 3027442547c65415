package dev.inorder.storage.postgres.release;

import dev.inorder.kit.service.Version;
import dev.inorder.storage.ReleaseNumber;
import dev.inorder.storage.Snapshot;
import java.util.List;

/**
 * Finds the releases that are serving a schema, by the last statement of each session. That needs
 * no help from them, so it also finds 0.3 and 0.4. It sees only the sessions of roles whose
 * activity this one may read.
 */
public final class Replicas {
  private static final String MAY_LOOK =
      """
      SELECT 1 WHERE has_table_privilege('pg_catalog.pg_stat_activity', 'SELECT')
      AND has_function_privilege('pg_catalog.pg_stat_get_activity(integer)', 'EXECUTE')\
      """;

  /**
   * Release 0.4 ends its statements with the {@link #comment} without a version. Release 0.3 has no
   * comment, so it is known only by how it begins a transaction, which does not tell the schema. A
   * pooler's session outlives its client, and therefore counts only while it is in use.
   */
  private static final String FIND =
      """
      SELECT DISTINCT ON (version, address) version, address, pid FROM (
        SELECT pid, coalesce(host(client_addr), 'a local socket') AS address,
          CASE WHEN right(query, length(?1)) = ?1 THEN '0.4'
            WHEN starts_with(query, 'SELECT CAST(date_part(''epoch'', pg_postmaster_start_time())')
              AND strpos(query, '''jit'', ''off'', true),' || chr(10) || '    set_config(''client_min') > 0 THEN '0.3'
            ELSE substring(query FROM ?2)
          END AS version
        FROM pg_stat_activity
        WHERE datname = current_database() AND query_start > clock_timestamp() - interval '10 s'
      ) AS session WHERE version IS NOT NULL ORDER BY version, address, pid\
      """;

  private Replicas() {}

  /** The services of one version that connect from one address, and one of their sessions. */
  record Replica(String version, String address, long pid) {
    boolean isBefore(ReleaseNumber release) {
      return ReleaseNumber.of(version).isBefore(release);
    }

    @Override
    public String toString() {
      return "a replica of Inorder %s at %s (server process %d)".formatted(version, address, pid);
    }
  }

  /**
   * What ends this release's statements. PostgreSQL plans a prepared statement again whenever the
   * search path differs, so schemas that share a connection each get their own text.
   */
  public static String comment(String searchPath) {
    return schemaComment(searchPath) + " inorder " + Version.CURRENT;
  }

  private static String schemaComment(String searchPath) {
    return " -- " + searchPath.hashCode();
  }

  /** Whether the role may read the sessions. Otherwise {@link #older} fails. */
  static boolean mayLook(Snapshot view) {
    return view.exists(MAY_LOOK);
  }

  /** Those of earlier releases than this one. */
  static List<Replica> older(Snapshot view, String searchPath) {
    var schema = schemaComment(searchPath);
    var version = schema + " inorder (\\d{1,9}\\.\\d{1,9}\\.[\\w.-]+)$";
    return view
        .list(FIND, row -> new Replica(row.text(1), row.text(2), row.integer(3)), schema, version)
        .stream()
        .filter(replica -> replica.isBefore(ReleaseNumber.CURRENT))
        .toList();
  }
}
