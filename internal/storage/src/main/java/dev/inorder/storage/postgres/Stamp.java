package dev.inorder.storage.postgres;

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
