package dev.inorder.storage.postgres.release;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Database.ReplicaTooOld;
import dev.inorder.storage.OldestRelease;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.release.Replicas.Replica;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Keeps releases that are too old for a database away from it while replicas run. Those that start
 * are refused when they open it.
 */
public final class ReleaseGuard {
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);
  private static final Duration MEMORY = Duration.ofSeconds(20);

  private final String name;
  private final Schema schema;
  private final String searchPath;
  private final Consumer<DatabaseEvent> events;
  private final Set<String> reported = new HashSet<>();
  private long reportedSince = System.nanoTime();
  private final Map<Replica, Long> seenAt = new ConcurrentHashMap<>();

  /** After a look that succeeded, the next check need not ask for the privilege. */
  private boolean hasLooked;

  public ReleaseGuard(
      String name, Schema schema, String searchPath, Consumer<DatabaseEvent> events) {
    this.name = name;
    this.schema = schema;
    this.searchPath = searchPath;
    this.events = events;
  }

  /**
   * Warns about older replicas. Only the monitor's thread calls this.
   *
   * @return why this release must no longer use the database
   */
  public Optional<String> check(Snapshot view) {
    var found = Compatibility.read(view);
    if (hasLooked || Replicas.mayLook(view)) {
      look(view);
      hasLooked = true;
    }
    var older = older();
    found.oldest().ifPresent(oldest -> warn(older, oldest));
    return found.refusal(schema).map("the database "::concat);
  }

  /** Has the next check ask whether it may see the sessions, as it must after one that failed. */
  public void forgetPrivilege() {
    hasLooked = false;
  }

  /** See {@link dev.inorder.storage.Database#requireRelease}. */
  public void raise(Transaction tx, OldestRelease needed) {
    if (needed.isRecorded(tx, schema)) {
      return;
    }
    replicaBefore(tx, needed.number())
        .ifPresent(replica -> {
          throw new ReplicaTooOld(
              "the database would need %s, but %s is using it; replace that replica first"
                  .formatted(needed, replica));
        });
    needed.record(tx, schema);
    events.accept(new DatabaseEvent.OldestReleaseRaised(name, needed.toString()));
  }

  private Optional<String> replicaBefore(Snapshot view, ReleaseNumber release) {
    if (Replicas.mayLook(view)) {
      look(view);
    }
    return older().stream()
        .filter(each -> each.isBefore(release))
        .findFirst()
        .map(Replica::toString);
  }

  private void look(Snapshot view) {
    Replicas.older(view, searchPath).forEach(replica -> seenAt.put(replica, System.nanoTime()));
  }

  /** One look can miss a replica, so those of the latest looks count too. */
  private List<Replica> older() {
    long now = System.nanoTime();
    seenAt.values().removeIf(time -> now - time > MEMORY.toNanos());
    return List.copyOf(seenAt.keySet());
  }

  private void warn(List<Replica> older, OldestRelease oldest) {
    if (System.nanoTime() - reportedSince >= WARNING_INTERVAL.toNanos()) {
      reported.clear();
      reportedSince = System.nanoTime();
    }
    for (var replica : older) {
      if (replica.isBefore(oldest.number()) && reported.add(replica.name())) {
        events.accept(new DatabaseEvent.OldReplica(name, replica.toString(), oldest.toString()));
      }
    }
  }
}
