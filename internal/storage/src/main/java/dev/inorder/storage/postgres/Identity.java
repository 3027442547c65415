package dev.inorder.storage.postgres;

import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.schema.Ddl;

/**
 * The row of the table {@code identity}.
 *
 * @param origin the cluster in which the tables were created
 * @param cluster the server and database in which they are now
 * @param isWhole false while {@code inorder migrate} fills them
 */
public record Identity(String id, String origin, String cluster, long service, boolean isWhole) {
  private static final String FIND = "SELECT id, cluster, service, is_whole FROM identity";

  static Identity read(Snapshot view) {
    var cluster = view.one(Ddl.CLUSTER, row -> row.text(1));
    return view.find(
            FIND,
            row -> new Identity(row.text(1), row.text(2), cluster, row.integer(3), row.flag(4)))
        .orElseThrow(() ->
            new DatabaseUnusable(
                "the identity table is empty; restore the data as well as the schema"));
  }

  /** Records a restore into the same cluster, which the cluster's name does not reveal. */
  Identity restoredInPlace(Transaction tx, Stamp stamp) {
    tx.changeOne("UPDATE identity SET cluster = ? WHERE one = 1", cluster + "-" + stamp.table());
    return read(tx);
  }

  boolean isCopy() {
    return !origin.equals(cluster);
  }

  /** What tells the database from its copies. */
  String incarnation() {
    return isCopy() ? id + "-" + (origin.startsWith(cluster + "-") ? origin : cluster) : id;
  }

  /**
   * Where a transaction runs. It changes with every restart, failover, upgrade and restore.
   *
   * @param started when the server started, in microseconds
   * @param database the database's OID
   * @param table the OID of the table {@code identity}; 0 if there is none
   */
  record Stamp(long started, long database, long table) {
    /** Whether at most the tables have changed, which concerns no other schema. */
    boolean isSameServer(Stamp other) {
      return started == other.started && database == other.database;
    }
  }
}
