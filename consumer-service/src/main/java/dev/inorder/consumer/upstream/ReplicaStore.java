package dev.inorder.consumer.upstream;

import dev.inorder.consumer.continuity.InstanceStore;
import dev.inorder.consumer.subscription.definition.ReplicaKindsTable;
import dev.inorder.storage.Database;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Finds out what a fetch says about its process. It includes the types that the other replicas
 * read, because they share the cursor, which would otherwise pass over their events (decision
 * 0049).
 */
public final class ReplicaStore {
  /** No subscription can have this name. */
  private static final String KEY = "@types";

  private static final Duration RENEWAL = Duration.ofSeconds(30);
  private static final Duration TRUSTED = Duration.ofMillis(250);

  private final ReplicaKindsTable table = new ReplicaKindsTable();
  private final Database database;
  private final boolean isShared;
  private final InstanceStore instance;
  private final SqlStoredTypes storedTypes;
  private final Set<String> types;
  private List<String> otherTypes = List.of();
  private boolean hasJoined;
  private long renewAt = System.nanoTime();
  private long readAt = System.nanoTime();

  /**
   * Prepares to describe a replica, for one thread.
   *
   * @param types those in this replica's file; empty for all
   */
  public ReplicaStore(
      Database database, boolean isShared, InstanceStore instance, Set<String> types) {
    this.database = database;
    this.isShared = isShared;
    this.instance = instance;
    this.storedTypes = new SqlStoredTypes(database);
    this.types = types;
  }

  /** Tells the other replicas on PostgreSQL that this one still needs its types. */
  void renewIfDue() {
    if (isShared && System.nanoTime() - renewAt >= 0) {
      hasJoined =
          database.writeReadCommitted(tx -> {
            if (!hasJoined) {
              ReplicaKindsTable.forgetIfAlone(tx, KEY);
            }
            table.expire(tx);
            table.renew(tx, KEY, types.isEmpty() ? Set.of("*") : types);
            return true;
          });
      renewAt = System.nanoTime() + RENEWAL.toNanos();
    }
  }

  Feed.Replica describe(InboxSnapshot state) {
    if (isShared && !types.isEmpty() && System.nanoTime() - readAt >= 0) {
      otherTypes =
          database.poll(view -> ReplicaKindsTable.union(view, KEY), ignored -> false).stream()
              .filter(type -> !types.contains(type))
              .toList();
      readAt = System.nanoTime() + TRUSTED.toNanos();
    }
    return new Feed.Replica(
        instance.describe(state.version(), state.kindChange()),
        otherTypes,
        storedTypes.toSend(state));
  }

  /** Notes what a page says about this database. */
  void check(Feed.Page page, InboxSnapshot state) {
    instance.check(page.bookmark(), state.version(), state.kindChange());
  }

  void leave() {
    if (hasJoined) {
      database.writeReadCommitted(table::leave);
    }
  }
}
