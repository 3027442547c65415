package dev.inorder.consumer.upstream;

import static dev.inorder.consumer.progress.BookmarkStore.hash;

import dev.inorder.consumer.progress.BookmarkStore;
import dev.inorder.consumer.subscription.definition.ReplicaKindsTable;
import dev.inorder.kit.service.OldPeer.Feature;
import dev.inorder.storage.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Finds out what a fetch says about its process: which copy of the database it uses, how far that
 * has come, and which types the other replicas read (decision 0049).
 */
public final class ReplicaStore {
  /** No subscription can have this name. */
  private static final String KEY = "@types";

  private static final Duration RENEWAL = Duration.ofSeconds(30);
  private static final Duration TRUSTED = Duration.ofMillis(250);

  private final ReplicaKindsTable table = new ReplicaKindsTable();
  private final Database database;
  private final boolean isShared;
  private final Supplier<String> id;
  private final BookmarkStore bookmarks;
  private final SqlStoredTypes storedTypes;
  private final String place;

  private final Set<String> types;
  private volatile boolean hasReconnected = true;
  private String instance = "";

  private String checkedInstance = "";
  private List<String> otherTypes = List.of();
  private boolean hasJoined;
  private long renewAt = System.nanoTime();
  private long readAt = System.nanoTime();
  private long findDroppedAt = System.nanoTime();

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
      BookmarkStore bookmarks,
      Set<String> types) {
    this.database = database;
    this.isShared = isShared;
    this.id = id;
    this.bookmarks = bookmarks;
    this.storedTypes = new SqlStoredTypes(database);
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
      instance = String.join(".", hash(id.get()), hash(database.incarnation()), place);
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
            ? Optional.of(bookmarks.of(state.version(), state.kindChange()))
            : Optional.empty(),
        storedTypes.toSend(state));
  }

  /** Notes which release has served a page, and records a rollback if its bookmark reveals one. */
  void check(Feed.Page page, UpstreamStore.State state) {
    storedTypes.note(page);
    if (page.bookmark().isPresent()) {
      bookmarks.check(page.bookmark().orElseThrow(), state.version(), state.kindChange());
      checkedInstance = instance;
    }
  }

  /** The features in use that the producer of a page lacks. Release 0.3 sends no bookmark. */
  List<Feature> lackedFeatures(Feed.Page page) {
    if (page.bookmark().isPresent() || types.isEmpty()) {
      return List.of();
    }
    List<Feature> lacked = new ArrayList<>();
    if (!otherTypes.isEmpty()) {
      lacked.add(Feature.REPLICA_TYPES);
    }
    if (System.nanoTime() - findDroppedAt >= 0) {
      var read = Stream.concat(types.stream(), otherTypes.stream()).toList();
      if (!read.contains("*") && storedTypes.hasOtherThan(read)) {
        lacked.add(Feature.DROPPED_TYPES);
      }
      findDroppedAt = System.nanoTime() + RENEWAL.toNanos();
    }
    return lacked;
  }

  void leave() {
    if (hasJoined) {
      database.writeReadCommitted(table::leave);
    }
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
