package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.Stand;

/**
 * A peer that takes turns. It has a server of its own, so that no other pays for its settings or
 * evicts its buffers, and Debezium decodes only its own WAL.
 */
record Entrant(Cluster cluster, Databases databases, Turns turns) implements AutoCloseable {
  private static final String STREAMING =
      "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";

  static Entrant start(PeerBuild build, String peer, int consumers, double scale) {
    boolean readsWal = peer.equals("debezium");
    var cluster =
        new Cluster(
            "wal_level=" + (readsWal ? "logical" : "replica"),
            "wal_sender_timeout=0", // The reader is suspended between turns.
            "shared_preload_libraries=pg_stat_statements",
            "pg_stat_statements.track=none");
    var databases = cluster.createDatabases(consumers);
    var contender = new PeerContender(build, peer, databases);
    if (readsWal) {
      Stand.await(
          () -> cluster.session().number(STREAMING),
          1,
          100_000_000,
          () -> "Debezium did not start streaming");
    }
    return new Entrant(cluster, databases, new Turns(contender.toString(), contender, scale));
  }

  /** Whether its name matches a regex. */
  boolean is(String names) {
    return toString().matches(names);
  }

  @Override
  public void close() {
    turns.close();
    cluster.close();
  }

  @Override
  public String toString() {
    return turns.toString();
  }
}
