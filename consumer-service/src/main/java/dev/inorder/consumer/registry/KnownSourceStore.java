package dev.inorder.consumer.registry;

import dev.inorder.consumer.store.KindChangeTable;
import dev.inorder.consumer.store.RestoredTypeTable;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.storage.Database;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table {@code known_source} of the first database. A source's database takes its queues and
 * misses with it when it vanishes, so each subscription gets a miss in their place. The miss is
 * written first, so that a crash cannot hide the loss.
 */
record KnownSourceStore(Database first, SubscriptionStore subscriptions) {
  private static final Logger LOG = LoggerFactory.getLogger(KnownSourceStore.class);

  private static final String LIST = "SELECT source, identity FROM known_source";
  private static final String PUT =
      "INSERT INTO known_source (source, identity) VALUES (?, ?) ON CONFLICT (source) DO UPDATE SET identity = excluded.identity";
  private static final String DELETE = "DELETE FROM known_source WHERE source = ?";

  private static final String IS_UPGRADED_AFTER =
      "SELECT 1 FROM subscription_feed WHERE upgraded_in IS NOT NULL AND (named_at IS NULL OR named_at > ?)";

  /** The identity of each source's database. */
  Map<String, String> identities() {
    return first.read(view -> view.map(LIST, row -> row.text(1), row -> row.text(2)));
  }

  /** Notes a source's database. If it replaces another, it gets the misses. */
  void remember(String source, Database database, QueueStore queue) {
    // The change is read first, because a replica that makes one has already noted the source.
    long change = database.read(KindChangeTable::latest);
    var known = identities().get(source);
    if (!queue.identity().equals(known)) {
      if (known != null) {
        recordLoss(source, queue);
      } else if (change > 0 && first.read(view -> view.exists(IS_UPGRADED_AFTER, change))) {
        recordRollback();
      }
      first.writeReadCommitted(tx -> tx.change(PUT, source, queue.identity()));
    }
  }

  /** Forgets a source that has no database any more. The first source gets the misses. */
  void forget(String source, QueueStore firstQueue) {
    recordLoss(source, firstQueue);
    first.writeReadCommitted(tx -> tx.change(DELETE, source));
  }

  /** A replica of release 0.3 may have passed events by the kinds of the older first database. */
  private void recordRollback() {
    if (RestoredTypeTable.addRollback(first, "before the upgrade")) {
      LOG.warn(
          "the first database has gone back to before the upgrade and counts as restored; check the subscriptions and their kinds");
    }
  }

  private void recordLoss(String source, QueueStore queue) {
    subscriptions.list().forEach(each -> queue.accounting(each).add(Miss.ofLostSource(source)));
  }
}
