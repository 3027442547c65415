package dev.inorder.consumer.upstream;

import static dev.inorder.consumer.progress.BookmarkStore.hash;

import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.progress.BookmarkStore;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.subscription.definition.ReplicaKindsTable;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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

  private static final String STORED_TYPES =
      "SELECT type FROM flow_type WHERE (SELECT 1 FROM projection WHERE type = flow_type.type ORDER BY flow_id LIMIT 1) = 1";

  private static final String UNBEGUN_FLOWS =
      "SELECT flow_id FROM stall WHERE NOT EXISTS (SELECT 1 FROM projection WHERE flow_id = stall.flow_id) LIMIT ?";

  /** Old and new producer replicas that take turns must not cause one reread after another. */
  private static final Duration REREAD_PAUSE = Duration.ofMinutes(5);

  private static final Duration RENEWAL = Duration.ofSeconds(30);
  private static final Duration TRUSTED = Duration.ofMillis(250);

  private final ReplicaKindsTable table = new ReplicaKindsTable();
  private final Database database;
  private final boolean isShared;
  private final Supplier<String> id;
  private final BookmarkStore bookmarks;
  private final String place;

  private final Set<String> types;
  private volatile boolean hasReconnected = true;
  private String instance = "";

  private String checkedInstance = "";
  private List<String> otherTypes = List.of();
  private List<String> storedTypes = List.of();
  private boolean isProducerCurrent;
  private boolean hasReread;
  private long rereadAt = System.nanoTime();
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
      BookmarkStore bookmarks,
      Set<String> types) {
    this.database = database;
    this.isShared = isShared;
    this.id = id;
    this.bookmarks = bookmarks;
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
        storedTypes(state));
  }

  private List<String> storedTypes(UpstreamStore.State state) {
    if (!state.mayLackErasures() || !isProducerCurrent || System.nanoTime() - rereadAt < 0) {
      storedTypes = List.of();
    } else if (storedTypes.isEmpty()) {
      storedTypes = database.poll(ReplicaStore::findStoredTypes, ignored -> false);
    }
    return storedTypes;
  }

  /** A flow that is stalled at its first event has no projection, so that event gives its type. */
  private static List<String> findStoredTypes(Snapshot view) {
    var stalled =
        view.list(UNBEGUN_FLOWS, row -> new FlowId(row.text(1)), InboxTotals.COUNTED_UP_TO).stream()
            .flatMap(flow -> SqlUnappliedEvents.toApply(view, flow, 0, 1).stream())
            .flatMap(
                entry -> entry.load(view).intact().flatMap(event -> event.kind().type()).stream());
    return Stream.concat(view.list(STORED_TYPES, row -> row.text(1)).stream(), stalled)
        .distinct()
        .limit(Limits.BATCH_EVENTS)
        .toList();
  }

  /** Notes which release has served a page, and records a rollback if its bookmark reveals one. */
  void check(Feed.Page page, UpstreamStore.State state) {
    isProducerCurrent = page.bookmark().isPresent();
    hasReread |= page.coversStoredTypes() && page.isRewound();
    if (isProducerCurrent) {
      bookmarks.check(page.bookmark().orElseThrow(), state.version(), state.kindChange());
      checkedInstance = instance;
    } else if (hasReread) {
      rereadAt = System.nanoTime() + REREAD_PAUSE.toNanos();
    }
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
