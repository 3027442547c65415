package dev.inorder.consumer;

import dev.inorder.consumer.SqlActivity.Positions;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Database;
import java.util.List;

/** Notices cheaply what any process has written to the consumer's database on PostgreSQL. */
public record SqlActivity(Database database) {
  private static final int EVENTS_AT_ONCE = 10_000;

  private static final String POSITIONS =
      """
      SELECT (SELECT max(position) FROM inbox_log) AS inbox, (SELECT max(position) FROM effect) AS effect,
        (SELECT max(position) FROM stall) AS stall, (SELECT max(position) FROM audit) AS audit,
        (SELECT sum(schema) FROM schema_support WHERE supported = 1) AS schemas\
      """;

  private static final String END_OF_PAGE =
      "SELECT position FROM inbox_log WHERE position > (SELECT ?) ORDER BY position LIMIT 1 OFFSET "
          + (EVENTS_AT_ONCE - 1);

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
  public record Positions(long inbox, long effect, long stall, String decisions) {}

  public Positions positions() {
    return database
        .peek(
            POSITIONS,
            row ->
                new Positions(
                    row.integer("inbox"),
                    row.integer("effect"),
                    row.integer("stall"),
                    row.integer("audit") + " " + row.integer("schemas")))
        .orElseThrow();
  }

  /**
   * Where the first page of a range of positions ends. A page is counted in rows, because a
   * sequence may skip any number of positions.
   */
  long endOfPage(long after, long last) {
    return last - after <= EVENTS_AT_ONCE
        ? last
        : Math.min(last, database.peek(END_OF_PAGE, row -> row.integer(1), after).orElse(last));
  }

  /** Of the flows that received events in a range of positions, those whose next event is ready. */
  public List<FlowId> readyFlows(long after, long last) {
    return database.poll(
        view -> view.list(READY, row -> new FlowId(row.text(1)), after, last), ignored -> false);
  }
}
