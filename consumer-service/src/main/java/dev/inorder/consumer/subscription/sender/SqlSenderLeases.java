package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners.SenderLeases;
import dev.inorder.storage.Database;
import java.util.UUID;

/**
 * The leases in PostgreSQL's table {@code subscription}, timed by the server's clock. One that ends
 * too far ahead is from before a backward step of that clock, and has expired.
 */
public final class SqlSenderLeases implements SenderLeases {
  private static final String TAKE_LEASE =
      """
      UPDATE subscription SET lease_owner = ?1, lease_until = clock_timestamp() + ?2 * interval '1 ms'
      WHERE id = ?3 AND (lease_owner IS NULL OR lease_owner = ?1 OR lease_until < clock_timestamp()
        OR lease_until > clock_timestamp() + 2 * ?2 * interval '1 ms')\
      """;
  private static final String RELEASE =
      "UPDATE subscription SET lease_owner = NULL WHERE id = ? AND lease_owner = ?";

  private final String owner = UUID.randomUUID().toString();
  private final Database database;

  public SqlSenderLeases(Database database) {
    this.database = database;
  }

  @Override
  public boolean take(Subscription subscription) {
    return database.writeReadCommitted(
        tx -> tx.change(TAKE_LEASE, owner, LEASE.toMillis(), subscription.id()) == 1);
  }

  @Override
  public void release(Subscription subscription) {
    database.writeReadCommitted(tx -> tx.change(RELEASE, subscription.id(), owner));
  }
}
