package dev.inorder.consumer.store;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Database;
import java.util.List;

/** Notices cheaply what any process has written to the consumer's database on PostgreSQL. */
public record SqlActivity(Database database) {
  private static final String MARKS =
      """
      SELECT (SELECT max(position) FROM inbox_log), (SELECT max(position) FROM effect),
        (SELECT max(position) FROM stall), (SELECT max(position) FROM audit),
        (SELECT sum(schema) FROM schema_support WHERE supported = 1)\
      """;

  private static final String READY =
      """
      SELECT id FROM (
        SELECT DISTINCT flow_id AS id FROM inbox_log
        WHERE position > (SELECT ?) AND position <= (SELECT ?)
      ) AS received WHERE (
        SELECT state FROM inbox_pending WHERE flow_id = id
        AND seq = coalesce((SELECT last_seq FROM projection WHERE flow_id = id), 0) + 1
      ) = 'pending'\
      """;

  /**
   * The highest positions, each of which is assigned in commit order.
   *
   * @param decisions changes with whatever may unblock a flow: definitions, schemas, voids and
   *     actions on subscriptions
   */
  public record Marks(long inbox, long effect, long stall, String decisions) {}

  public Marks marks() {
    return database
        .peek(
            MARKS,
            row ->
                new Marks(
                    row.integer(1),
                    row.integer(2),
                    row.integer(3),
                    row.integer(4) + " " + row.integer(5)))
        .orElseThrow();
  }

  /** Of the flows that received events in a range of positions, those whose next event is ready. */
  public List<FlowId> readyFlows(long after, long last) {
    return database.poll(
        view -> view.list(READY, row -> new FlowId(row.text(1)), after, last), ignored -> false);
  }
}
