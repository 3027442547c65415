package dev.inorder.consumer.subscription.definition;

import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

/**
 * PostgreSQL's table {@code replica_kinds}, as one replica uses it. A subscription from a file has
 * the kinds of all replicas' files, so that an old replica which restarts during a rollout takes no
 * kind away. An upstream's types are kept in the same way.
 */
public final class ReplicaKindsTable {

  /** A replica's kinds outlast it by this long, in case it is only restarting. */
  private static final Duration GRACE = Duration.ofMinutes(5);

  /** A replica that has not renewed for this long counts as stopped, which a renewal undoes. */
  private static final Duration RUNNING_FOR = Duration.ofSeconds(45);

  private static final String NOW = "CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)";

  /**
   * This update makes replicas that start at once conflict, so that one runs again and sees the
   * other.
   */
  private static final String LOCK = "UPDATE subscription SET declared = declared WHERE name = ?";

  private static final String RENEW =
      """
      INSERT INTO replica_kinds (subscription, replica, kinds, seen_at) VALUES (?, ?, ?, %s)
      ON CONFLICT (subscription, replica) DO UPDATE SET seen_at = excluded.seen_at\
      """
          .formatted(NOW);
  private static final String FORGET_IF_ALONE =
      "DELETE FROM replica_kinds WHERE subscription = ?1 AND NOT EXISTS (SELECT FROM replica_kinds WHERE subscription = ?1 AND NOT has_stopped)";

  /**
   * Age is measured at this replica's previous renewal, so that after an outage the others have one
   * interval to renew. A time in the future is set to now.
   */
  private static final String EXPIRE =
      """
      WITH corrected AS (UPDATE replica_kinds SET seen_at = %1$s WHERE seen_at > %1$s + ?1)
      DELETE FROM replica_kinds WHERE seen_at + ?1 < %1$s AND seen_at + ?1 < (SELECT min(seen_at) FROM replica_kinds WHERE replica = ?2)\
      """
          .formatted(NOW);

  private static final String LEAVE =
      "UPDATE replica_kinds SET has_stopped = true, seen_at = " + NOW + " WHERE replica = ?";
  private static final String KINDS =
      "SELECT DISTINCT unnest(string_to_array(kinds, ' ')) FROM replica_kinds WHERE subscription = ? ORDER BY 1";
  private static final String IS_RUNNING =
      "SELECT 1 FROM replica_kinds WHERE subscription = ? AND NOT has_stopped AND seen_at + ? > %s LIMIT 1"
          .formatted(NOW);

  private final String replica = UUID.randomUUID().toString();

  /**
   * Does the first renewal. If all other replicas have stopped cleanly, their kinds are dropped.
   */
  List<String> join(Transaction tx, Definition own) {
    tx.defer(LOCK, own.name());
    forgetIfAlone(tx, own.name());
    return renew(tx, own);
  }

  public static void forgetIfAlone(Transaction tx, String key) {
    tx.defer(FORGET_IF_ALONE, key);
  }

  /** The entries of all replicas under a key. */
  public static List<String> union(Snapshot view, String key) {
    return view.list(KINDS, row -> row.text(1), key);
  }

  /** Whether the file of a running replica has a subscription. */
  static boolean isInAnyFile(Snapshot view, String name) {
    return view.exists(IS_RUNNING, name, RUNNING_FOR.toMillis());
  }

  public void renew(Transaction tx, String key, Collection<String> entries) {
    tx.defer(RENEW, key, replica, String.join(" ", entries));
  }

  /**
   * Renews this replica's kinds, and returns them followed by those of the others.
   *
   * @throws InvalidSubscription if they are too many for one definition
   */
  List<String> renew(Transaction tx, Definition own) {
    renew(tx, own.name(), own.kinds());
    var kinds = new ArrayList<>(own.kinds());
    union(tx, own.name()).stream().filter(kind -> !own.matches(kind)).forEach(kinds::add);
    if (kinds.size() > DefinitionReader.MAX_KINDS) {
      throw new InvalidSubscription(
          own.name(),
          "/kinds",
          "would have %d entries with those of the other replicas, but may have %d; use prefixes such as order.*, or stop those replicas first"
              .formatted(kinds.size(), DefinitionReader.MAX_KINDS));
    }
    return List.copyOf(kinds);
  }

  public void expire(Transaction tx) {
    tx.defer(EXPIRE, GRACE.toMillis(), replica);
  }

  public int leave(Transaction tx) {
    return tx.change(LEAVE, replica);
  }
}
