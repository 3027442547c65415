package dev.inorder.producer.inspect;

import dev.inorder.producer.store.SqlVanishedEvents;
import dev.inorder.storage.Database;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds flows whose last event was manually deleted from the outbox. A consumer may not notice
 * that, because no later event shows a gap.
 *
 * <p>Each call checks the next page of flows, so a scrape of the metrics has a bounded cost.
 */
public final class SqlTruncatedFlows {
  private static final int PAGE = 2_000;
  private static final int REMEMBERED = 1_000;

  /**
   * An event that only the relay's consumer needed, and that it has applied, is not missing
   * anywhere.
   */
  private static final String CHECK =
      """
      SELECT flow_id, CASE WHEN %s
      THEN applied < seq OR (type IS NOT NULL AND EXISTS (SELECT 1 FROM reader)) ELSE false END
      FROM flow WHERE flow_id > ? ORDER BY flow_id LIMIT ?\
      """
          .formatted(SqlVanishedEvents.IS_TRUNCATED);

  private final Database database;
  private final Consumer<String> news;
  private final Set<String> known = new HashSet<>();
  private final Set<String> inRound = new HashSet<>();
  private String after = "";

  /**
   * Prepares to check a database, for one thread at a time.
   *
   * @param news told of each flow when it is first found
   */
  public SqlTruncatedFlows(Database database, Consumer<String> news) {
    this.database = database;
    this.news = news;
  }

  /** Returns the number of flows that this round or the previous one has found. */
  public int checkNextPage() {
    var page =
        database.poll(
            view -> view.list(CHECK, row -> Map.entry(row.text(1), row.flag(2)), after, PAGE),
            ignored -> false);
    for (var flow : page) {
      if (flow.getValue() && inRound.size() < REMEMBERED) {
        inRound.add(flow.getKey());
        if (known.add(flow.getKey())) {
          news.accept(flow.getKey());
        }
      }
    }
    after = page.size() < PAGE ? "" : page.getLast().getKey();
    if (after.isEmpty()) {
      known.retainAll(inRound);
      inRound.clear();
    }
    return known.size();
  }
}
