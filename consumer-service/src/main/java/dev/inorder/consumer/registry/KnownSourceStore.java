package dev.inorder.consumer.registry;

import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.Miss;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.storage.Database;
import java.util.Map;

/**
 * The table {@code known_source} of the first database. A source's database takes its queues and
 * misses with it when it vanishes, so each subscription gets a miss in their place. The miss is
 * written first, so that a crash cannot hide the loss.
 */
record KnownSourceStore(Database first, SubscriptionStore subscriptions) {
  private static final String LIST = "SELECT source, identity FROM known_source";
  private static final String PUT =
      "INSERT INTO known_source (source, identity) VALUES (?, ?) ON CONFLICT (source) DO UPDATE SET identity = excluded.identity";
  private static final String DELETE = "DELETE FROM known_source WHERE source = ?";

  /** The identity of each source's database. */
  Map<String, String> identities() {
    return first.read(view -> view.map(LIST, row -> row.text(1), row -> row.text(2)));
  }

  /** Notes a source's database. If it replaces another, it gets the misses. */
  void remember(String source, QueueStore queue) {
    var known = identities().get(source);
    if (!queue.identity().equals(known)) {
      if (known != null) {
        recordLoss(source, queue);
      }
      first.writeReadCommitted(tx -> tx.change(PUT, source, queue.identity()));
    }
  }

  /** Forgets a source that has no database any more. The first source gets the misses. */
  void forget(String source, QueueStore firstQueue) {
    recordLoss(source, firstQueue);
    first.writeReadCommitted(tx -> tx.change(DELETE, source));
  }

  private void recordLoss(String source, QueueStore queue) {
    subscriptions.list().forEach(each -> queue.accounting(each).add(Miss.ofLostSource(source)));
  }
}
