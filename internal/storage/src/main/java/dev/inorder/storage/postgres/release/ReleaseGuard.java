package dev.inorder.storage.postgres.release;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Database.ReplicaTooOld;
import dev.inorder.storage.OldestRelease;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Keeps releases that are too old for a database away from it while replicas run. Those that start
 * are refused when they open it.
 */
public final class ReleaseGuard {
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);

  private final String name;
  private final Schema schema;
  private final String searchPath;
  private final Consumer<DatabaseEvent> events;
  private final Set<String> reported = new HashSet<>();
  private long reportedSince = System.nanoTime();
  private volatile Optional<String> refusal = Optional.empty();

  public ReleaseGuard(
      String name, Schema schema, String searchPath, Consumer<DatabaseEvent> events) {
    this.name = name;
    this.schema = schema;
    this.searchPath = searchPath;
    this.events = events;
  }

  /** Only the monitor's thread calls this. */
  public void check(Snapshot view) {
    var found = Compatibility.read(view);
    refusal = found.refusal(schema);
    found.oldest().filter(ignored -> refusal.isEmpty()).ifPresent(oldest -> warn(view, oldest));
  }

  private void warn(Snapshot view, OldestRelease oldest) {
    if (System.nanoTime() - reportedSince >= WARNING_INTERVAL.toNanos()) {
      reported.clear();
      reportedSince = System.nanoTime();
    }
    for (var replica : Replicas.before(oldest.number(), view, searchPath)) {
      if (reported.add(replica.version() + " " + replica.address())) {
        events.accept(new DatabaseEvent.OldReplica(name, replica.toString(), oldest.toString()));
      }
    }
  }

  /** Throws {@link StorageUnavailable} while the database needs a newer release than this one. */
  public void requireNewEnough() {
    refusal.ifPresent(cause -> {
      throw new StorageUnavailable("the database " + cause);
    });
  }

  /** See {@link dev.inorder.storage.Database#requireRelease}. */
  public void raise(Transaction tx, OldestRelease needed) {
    if (needed.isRecorded(tx, schema)) {
      return;
    }
    var older = Replicas.before(needed.number(), tx, searchPath);
    if (!older.isEmpty()) {
      throw new ReplicaTooOld(
          "the database would need %s, but %s is using it; replace that replica first"
              .formatted(needed, older.getFirst()));
    }
    needed.record(tx, schema);
    events.accept(new DatabaseEvent.OldestReleaseRaised(name, needed.toString()));
  }
}
