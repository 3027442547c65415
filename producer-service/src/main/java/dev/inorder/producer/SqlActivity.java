package dev.inorder.producer;

import dev.inorder.producer.ReplicaPoller.Fingerprint;
import dev.inorder.storage.Database;

/** Notices cheaply that any process has written to the producer's database on PostgreSQL. */
public record SqlActivity(Database database) {
  private static final String FINGERPRINT =
      """
      SELECT concat_ws(' ', (SELECT max(position) FROM outbox_log), (SELECT max(version) FROM dispatch_state)),
        concat((SELECT (epoch, xmin, tableoid) FROM epoch ORDER BY number DESC LIMIT 1), current_setting('synchronous_standby_names'))\
      """;

  /**
   * Changes with the epoch, the standbys and the backlog. A commit out of order shows once it is
   * claimed.
   */
  Fingerprint fingerprint() {
    return database
        .peek(FINGERPRINT, row -> new Fingerprint(row.text(1), row.text(2)))
        .orElseThrow();
  }
}
