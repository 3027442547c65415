package dev.inorder.storage.postgres;

import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.Identity.Stamp;
import dev.inorder.storage.postgres.schema.Requirements;
import dev.inorder.storage.postgres.schema.Sequences;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Decides whether the database at the address is still the one that the service opened. */
final class Continuity {
  private static final String INDEXES =
      "SELECT indexname FROM pg_indexes WHERE schemaname = current_schema() AND CAST(tablename AS text) IN (?)";

  private final String name;
  private final Schema schema;
  private final Set<String> tables;
  private final Consumer<DatabaseEvent> events;
  private final List<Consumer<Transaction>> hooks = new CopyOnWriteArrayList<>();
  private volatile Identity identity;
  private volatile Verified verified;

  /** The only database on which transactions may run. */
  record Verified(Stamp stamp, Identity identity, List<String> indexes, RewriteCheck rewrites) {}

  Continuity(String name, Schema schema, OpenTransaction tx, Consumer<DatabaseEvent> events) {
    this.name = name;
    this.schema = schema;
    this.tables = Requirements.tables(schema);
    this.events = events;
    this.identity = Identity.read(tx.statements());
    this.verified =
        new Verified(
            tx.stamp(),
            identity,
            tx.statements().list(INDEXES, row -> row.text(1), tables),
            RewriteCheck.of(tx.statements(), tables));
  }

  Verified verified() {
    return verified;
  }

  /** Ahead of {@link #verified} while the hooks run. */
  Identity identity() {
    return identity;
  }

  void onReconnect(Consumer<Transaction> hook) {
    hooks.add(hook);
  }

  /**
   * Checks a database with a new stamp, runs the hooks and commits.
   *
   * @throws DatabaseUnusable if it is another database, or is still being restored
   */
  void adopt(OpenTransaction open) {
    var before = verified;
    var stamp = open.stamp();
    var tx = open.statements();
    if (stamp.table() == 0) {
      throw new DatabaseUnusable(
          "the service's tables are gone; restore them. Starting over with empty ones makes subscriptions handle all events again");
    }
    var found = Identity.read(tx);
    if (!found.id().equals(before.identity.id())) {
      throw new DatabaseUnusable(
          "the URL now points to a different database; restart the service to use it");
    }
    var indexes = tx.list(INDEXES, row -> row.text(1), tables);
    boolean hasMoved = !found.cluster().equals(before.identity.cluster());
    boolean isRestored = hasMoved || stamp.table() != before.stamp.table();
    // A restore creates the indexes after it has loaded the rows.
    if (Compatibility.read(tx).requireRunnable("the database", schema).applied() < schema.version()
        || (isRestored && !indexes.containsAll(before.indexes))) {
      throw new DatabaseUnusable(
          "the database is still being restored, or has an older schema; if the restore has ended, restart the service");
    }
    identity = isRestored && !hasMoved ? found.restoredInPlace(tx, stamp) : found;
    if (isRestored) {
      Sequences.catchUp(tx, schema);
    }
    hooks.forEach(hook -> hook.accept(tx));
    var rewrites = RewriteCheck.of(tx, tables);
    open.commit();
    verified = new Verified(stamp, identity, indexes, rewrites);
    if (isRestored) {
      events.accept(new DatabaseEvent.Restored(name, found.id()));
    }
  }
}
