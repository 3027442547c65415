package dev.inorder.consumer.subscription.topic;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.event.Signature;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.InstantSource;
import java.util.List;

/**
 * The table {@code subscription_topic}. Each change extends the audit chain, which other consumers
 * poll. The rows belong to a subscription's ID, so they pass to its successor.
 */
public record TopicStore(Database database, InstantSource clock) {

  private static final String COLUMNS =
      "subscription, topic, cluster_id, topic_id, partitions, used_partitions";
  private static final String LIST =
      "SELECT " + COLUMNS + " FROM subscription_topic WHERE subscription = ? ORDER BY topic";
  private static final String ADD =
      "INSERT INTO subscription_topic ("
          + COLUMNS
          + ") VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING";
  private static final String FORGET =
      "DELETE FROM subscription_topic WHERE subscription = ? AND topic = ?";
  private static final String NAME = "SELECT name FROM subscription WHERE id = ?";
  private static final String ORPHANS =
      " FROM subscription_topic WHERE subscription NOT IN (SELECT id FROM subscription)";

  /** Includes the topics of the subscription's earlier definitions. */
  List<KnownTopic> list(long subscription) {
    return database.read(view -> view.list(LIST, TopicStore::topic, subscription));
  }

  /** Stores a topic, unless another consumer has done so first. */
  void remember(KnownTopic topic) {
    database.write(tx -> {
      var name = tx.find(NAME, row -> row.text(1), topic.subscription());
      if (add(tx, topic) && name.isPresent()) {
        var identity = topic.identity();
        var subject =
            "subscription %s, topic %s with ID %s and %d partitions in cluster %s"
                .formatted(
                    name.get(),
                    topic.name(),
                    identity.id(),
                    identity.partitions(),
                    identity.cluster());
        AuditTable.add(
            tx, clock.instant(), new AuditTable.Entry("remember_topic", subject, "", ""));
      }
      return true;
    });
  }

  /** Remembers the topics as they were found. A missing one is forgotten. */
  void accept(Subscription subscription, List<TopicStatus> changes, Topics.Decision decision) {
    Signature by = decision.request().by();
    database.write(tx -> {
      for (var each : changes) {
        var name = each.known().name();
        var found = each.found();
        int used = decision.usedPartitions(each);
        tx.change(FORGET, subscription.id(), name);
        if (found.exists()) {
          add(tx, new KnownTopic(subscription.id(), name, found, used));
        }
        var act = decision.keepsPartitions() ? "keep_partitions" : "accept_topic";
        var subject = "subscription " + subscription.name() + ", " + each.describe();
        AuditTable.add(
            tx, clock.instant(), new AuditTable.Entry(act, subject, by.actor(), by.reason()));
      }
      return true;
    });
  }

  /** Deletes the rows of deleted subscriptions, whichever release has deleted those. */
  void purge() {
    if (database.read(view -> view.exists("SELECT 1" + ORPHANS))) {
      database.writeReadCommitted(tx -> tx.change("DELETE" + ORPHANS));
    }
  }

  private static boolean add(Transaction tx, KnownTopic topic) {
    var identity = topic.identity();
    return tx.change(
            ADD,
            topic.subscription(),
            topic.name(),
            identity.cluster(),
            identity.id(),
            identity.partitions(),
            topic.usedPartitions())
        == 1;
  }

  private static KnownTopic topic(Row row) {
    return new KnownTopic(
        row.integer(1),
        row.text(2),
        new TopicIdentity(row.text(3), row.text(4), Math.toIntExact(row.integer(5))),
        Math.toIntExact(row.integer(6)));
  }
}
