package dev.inorder.consumer.source;

import dev.inorder.consumer.continuity.MarkTable;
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

/** Records which producer an inbox belongs to. */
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
   * Assigns the inbox to a source permanently, unless it has events that came without one.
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

  /** Whether the inbox has events but no source. */
  public boolean hasAnonymousEvents() {
    return source().isEmpty()
        && database.read(view -> !InboxTable.isEmpty(view) && SourceTable.find(view).isEmpty());
  }

  /** The latest mark that came with events, if any came with one. */
  public Optional<Mark> latest() {
    return database.read(MarkTable::latest);
  }

  /** Whether the inbox belongs to this source, or to none yet. */
  public boolean admits(SourceId other) {
    return source().orElse(other).equals(other);
  }
}
