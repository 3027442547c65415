package dev.inorder.consumer.source;

import dev.inorder.consumer.inbox.InboxTable;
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
public final class SqlOrigin implements Origin {
  private final Database database;
  private final InstantSource clock;

  /**
   * Each delivery asks for it, and only a restore changes it once it is known. The whole reference
   * is then replaced, so that a read from before the restore cannot fill the new one.
   */
  private volatile AtomicReference<SourceId> known = new AtomicReference<>();

  public SqlOrigin(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
    database.onReconnect(ignored -> known = new AtomicReference<>());
  }

  @Override
  public Optional<SourceId> source() {
    var cache = known;
    if (cache.get() == null) {
      database.read(SourceTable::find).ifPresent(cache::set);
    }
    return Optional.ofNullable(cache.get());
  }

  @Override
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

  @Override
  public boolean hasAnonymousEvents() {
    return source().isEmpty()
        && database.read(view -> !InboxTable.isEmpty(view) && SourceTable.find(view).isEmpty());
  }

  @Override
  public Optional<Mark> latest() {
    return database.read(SourceTable::latest);
  }
}
