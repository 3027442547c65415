package dev.inorder.consumer.upstream;

import dev.inorder.consumer.store.KindChangeTable;
import dev.inorder.consumer.store.RestoredTypeTable;
import dev.inorder.consumer.subscription.definition.ReplicaKindsTable;
import dev.inorder.event.Digest;
import dev.inorder.storage.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Finds out what a fetch says about its process: which copy of the database it uses, how far that
 * has come, and which types the other replicas read (decision 0049).
 */
public final class ReplicaStore {
  /** No subscription can have this name. */
  private static final String KEY = "@types";

  /**
   * A bookmark has a hash of the incarnation, the number of stored pages, and the latest change of
   * kinds.
   */
  private static final Pattern BOOKMARK = Pattern.compile("(\\w+)\\.(\\d{1,18})\\.(\\d{1,18})");

  private static final String LACKS_PAGE = "SELECT 1 FROM upstream WHERE version < ?";

  private static final Duration RENEWAL = Duration.ofSeconds(30);
  private static final Duration TRUSTED = Duration.ofMillis(250);

  private final ReplicaKindsTable table = new ReplicaKindsTable();
  private final Database database;
  private final boolean isShared;
  private final Supplier<String> id;
  private final String place;

  private final Set<String> types;
  private volatile boolean hasReconnected = true;
  private String instance = "";
  private String incarnation = "";
  private String checkedInstance = "";
  private List<String> otherTypes = List.of();
  private boolean hasJoined;
  private long renewAt = System.nanoTime();
  private long readAt = System.nanoTime();

  /**
   * Prepares to describe a replica, for one thread.
   *
   * @param location the database's URL or absolute path
   * @param id see {@link dev.inorder.consumer.source.SqlConsumerId}
   * @param types those in this replica's file; empty for all
   */
  public ReplicaStore(
      String location,
      boolean isShared,
      Database database,
      Supplier<String> id,
      Set<String> types) {
    this.database = database;
    this.isShared = isShared;
    this.id = id;
    this.types = types;

    this.place = hash(isShared ? location : hostName() + location) + "." + hash(hostName());

    database.onReconnect(ignored -> hasReconnected = true);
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

  Feed.Replica describe(UpstreamStore.State state) {
    if (hasReconnected) {
      hasReconnected = false;
      instance = "";
    }
    if (instance.isEmpty()) {
      incarnation = hash(database.incarnation());
      instance = String.join(".", hash(id.get()), incarnation, place);
    }
    if (isShared && !types.isEmpty() && System.nanoTime() - readAt >= 0) {
      otherTypes =
          database.poll(view -> ReplicaKindsTable.union(view, KEY), ignored -> false).stream()
              .filter(type -> !types.contains(type))
              .toList();
      readAt = System.nanoTime() + TRUSTED.toNanos();
    }
    // The stored bookmark is the only evidence of a rollback, so it stays until it has been
    // checked.
    return new Feed.Replica(
        instance,
        otherTypes,
        checkedInstance.equals(instance)
            ? Optional.of(incarnation + "." + state.version() + "." + state.kindChange())
            : Optional.empty());
  }

  /**
   * Records a rollback if the database lacks what the producer's bookmark names, and returns
   * whether that is news.
   */
  boolean recordRollback(String bookmark) {
    boolean isNew = !checkedInstance.equals(instance) && recordIfLost(bookmark);
    checkedInstance = instance;
    return isNew;
  }

  private boolean recordIfLost(String bookmark) {
    var parts = BOOKMARK.matcher(bookmark);
    if (!parts.matches() || hasNoticedRestoreFrom(parts.group(1))) {
      return false;
    }
    long change = Long.parseLong(parts.group(3));
    if (database.read(view -> KindChangeTable.lacks(view, change))) {
      return RestoredTypeTable.addLostChange(database, change);
    }
    return database.read(view -> view.exists(LACKS_PAGE, Long.parseLong(parts.group(2))))
        && RestoredTypeTable.add(database, bookmark);
  }

  private boolean hasNoticedRestoreFrom(String earlier) {
    return !incarnation.equals(earlier) && !incarnation.equals(hash(database.identity()));
  }

  void leave() {
    if (hasJoined) {
      database.writeReadCommitted(table::leave);
    }
  }

  private static String hash(String text) {
    var digest = Digest.of(text).value();
    return digest.substring(digest.length() - 12);
  }

  /** The name is read from a file, because {@code InetAddress} may wait for DNS. */
  private static String hostName() {
    try {
      return Files.readString(Path.of("/proc/sys/kernel/hostname"));
    } catch (IOException e) {
      // Other systems than Linux are told apart only by their addresses.
      return "";
    }
  }
}
