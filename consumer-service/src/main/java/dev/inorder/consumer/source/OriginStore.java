package dev.inorder.consumer.source;

import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.event.Mark;
import dev.inorder.event.SourceId;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.AuditTable.Entry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Whose events are in consumer.db. */
public final class OriginStore {
  private final Database database;
  private final InstantSource clock;

  /**
   * Each delivery asks for it, and only a restore changes it once it is known. The whole reference
   * is then replaced, so that a read from before the restore cannot fill the new one.
   */
  private volatile AtomicReference<SourceId> known = new AtomicReference<>();

  public OriginStore(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    database.onReconnect(ignored -> known = new AtomicReference<>());
  }

  /** The producer's database that the events are from; nothing before one has named itself. */
  public Optional<SourceId> source() {
    var cache = known;
    if (cache.get() == null) {
      database.read(SourceTable::find).ifPresent(cache::set);
    }
    return Optional.ofNullable(cache.get());
  }

  /**
   * Writes down whose events these are, for good, unless there are some already and nobody said
   * whose.
   *
   * @return whether they are this source's now
   */
  public boolean settle(SourceId source) {
    return database.write(tx -> {
      if (SourceTable.find(tx).isEmpty() && InboxTable.isEmpty(tx)) {
        settle(tx, source, clock.instant());
      }
      return SourceTable.find(tx).equals(Optional.of(source));
    });
  }

  public static void settle(Transaction tx, SourceId source, Instant now) {
    if (SourceTable.settle(tx, source)) {
      AuditTable.add(tx, now, new Entry("take_events", "source " + source, "", ""));
    }
  }

  /** Whether there are events, and nobody has said whose. */
  public boolean hasAnonymousEvents() {
    return source().isEmpty()
        && database.read(view -> !InboxTable.isEmpty(view) && SourceTable.find(view).isEmpty());
  }

  /** The latest mark that came with events, if any came with one. */
  public Optional<Mark> latest() {
    return database.read(SourceTable::latest);
  }

  /** Whether the events are this source's, or nobody's yet. */
  public boolean admits(SourceId other) {
    return source().orElse(other).equals(other);
  }
}
