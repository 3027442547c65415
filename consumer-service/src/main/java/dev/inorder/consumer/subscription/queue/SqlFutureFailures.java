package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.storage.Database;
import dev.inorder.storage.Sql;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * Events whose last failure is in the future, because the clock was set back since. Their backoffs
 * would last as much longer, so they are made due.
 */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
record SqlFutureFailures(Database database, InstantSource clock) {
  private static final Duration SLACK = Duration.ofSeconds(5);

  /** SQL workers go by the server's clock, and webhooks by that of their sender. */
  private static final Sql NOW =
      Sql.on("coalesce(CAST(?2 AS bigint), %1$s)", "0", "(SELECT subscription_now())");

  /** They are among the latest retries, so the cost does not grow with the failing flows. */
  private static final String ANY =
      """
      SELECT 1 FROM (
        SELECT failed_at FROM subscription_event WHERE subscription = ?1 AND retry_at > %1$s ORDER BY retry_at DESC LIMIT 100
      ) AS latest WHERE failed_at > %1$s + ?3 LIMIT 1\
      """;

  private static final String MAKE_DUE =
      """
      UPDATE subscription_event SET failed_at = %1$s, retry_at = %1$s WHERE subscription = ?1 AND (flow_id, seq) IN (
        SELECT flow_id, seq FROM subscription_event WHERE subscription = ?1 AND retry_at > %1$s AND failed_at > %1$s + ?3
        ORDER BY retry_at LIMIT 5000
      )\
      """;

  void makeDue(Subscription subscription) {
    Optional<Long> now = subscription.definition().webhook().map(ignored -> clock.millis());
    Object[] arguments = {subscription.id(), now, SLACK.toMillis()};
    if (database.poll(
        view -> view.exists(ANY.formatted(NOW.in(view)), arguments), ignored -> false)) {
      database.writeReadCommitted(tx -> tx.change(MAKE_DUE.formatted(NOW.in(tx)), arguments));
    }
  }
}
