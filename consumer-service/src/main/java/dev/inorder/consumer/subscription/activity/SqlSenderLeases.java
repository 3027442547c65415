package dev.inorder.consumer.subscription.activity;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The leases in PostgreSQL's table {@code subscription}, timed by the server's clock. One that ends
 * too far ahead is from before a backward step of that clock, and has expired. Each renewal also
 * reports what its owner has in flight.
 */
public final class SqlSenderLeases implements SenderLeases {
  private static final String HAS_DRAINED =
      "(reported_by = lease_owner AND reported_pause = paused_at AND in_flight = 0)";

  private static final String TAKE_LEASE =
      """
      UPDATE subscription SET lease_owner = ?1, lease_until = clock_timestamp() + ?2 * interval '1 ms',
        reported_by = ?1, reported_pause = CAST(?4 AS bigint), in_flight = ?5,
        lost_lease_until = CASE WHEN lease_owner <> ?1 AND %s IS NOT TRUE THEN least(lease_until, clock_timestamp()) ELSE lost_lease_until END
      WHERE id = ?3 AND (lease_owner IS NULL OR lease_owner = ?1 OR lease_until < clock_timestamp()
        OR lease_until > clock_timestamp() + 2 * ?2 * interval '1 ms')\
      """
          .formatted(HAS_DRAINED);
  private static final String RELEASE =
      "UPDATE subscription SET lease_owner = NULL WHERE id = ? AND lease_owner = ?";

  private static final String FIND =
      """
      SELECT lease_owner IS NULL OR %s AS is_quiet, reported_pause = paused_at AS has_seen_pause,
        in_flight, CAST(now_ms - date_part('epoch', lease_until) * 1000 AS bigint) AS ended_ago,
        CAST(now_ms - coalesce(date_part('epoch', lost_lease_until) * 1000, 0) AS bigint) AS lost_ago
      FROM subscription, (SELECT date_part('epoch', clock_timestamp()) * 1000 AS now_ms) AS clock WHERE id = ?\
      """
          .formatted(HAS_DRAINED);

  private final String owner = UUID.randomUUID().toString();
  private final Database database;

  /**
   * A subscription's lease, with times in milliseconds before now.
   *
   * @param lostAgo when the lease of the last owner that did not release it ended
   */
  private record Lease(
      boolean isQuiet, boolean hasSeenPause, long inFlight, long endedAgo, long lostAgo) {
    static Lease read(Row row) {
      return new Lease(
          row.flag("is_quiet"),
          row.flag("has_seen_pause"),
          row.integer("in_flight"),
          row.integer("ended_ago"),
          row.integer("lost_ago"));
    }

    /** No request starts after the end of a lease, and none outlasts its timeout. */
    List<Activity> activity(Duration timeout) {
      List<Activity> found = new ArrayList<>();
      long lastStartAgo = lostAgo < 0 ? Long.MAX_VALUE : lostAgo;
      if (!isQuiet && endedAgo < 0) {
        found.add(hasSeenPause ? new Activity.InFlight(inFlight) : new Activity.UninformedSender());
      } else if (!isQuiet) {
        lastStartAgo = Math.min(lastStartAgo, endedAgo);
      }
      if (lastStartAgo < timeout.toMillis()) {
        found.add(new Activity.SilentSender(timeout.minusMillis(lastStartAgo)));
      }
      return found;
    }
  }

  public SqlSenderLeases(Database database) {
    this.database = database;
  }

  @Override
  public boolean take(Subscription subscription, int inFlight) {
    Optional<Long> pause = subscription.pause().map(known -> known.since().toEpochMilli());
    return database.writeReadCommitted(tx ->
        tx.change(TAKE_LEASE, owner, LEASE.toMillis(), subscription.id(), pause, inFlight) == 1);
  }

  @Override
  public void release(Subscription subscription) {
    database.writeReadCommitted(tx -> tx.change(RELEASE, subscription.id(), owner));
  }

  @Override
  public List<Activity> activity(Subscription paused) {
    var timeout = paused.definition().destination().orElseThrow().timeout();
    return database
        .read(view -> view.find(FIND, Lease::read, paused.id()))
        .map(lease -> lease.activity(timeout))
        .orElse(List.of());
  }
}
