package dev.inorder.consumer.continuity;

import dev.inorder.storage.Database;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table {@code known_source} of the first database. If another source's file or schema is
 * removed or replaced, its queues and misses are lost, so each subscription gets a miss in their
 * place. The miss is written first, so that a crash cannot hide the loss.
 */
public record KnownSourceStore(Database first) {
  private static final Logger LOG = LoggerFactory.getLogger(KnownSourceStore.class);

  private static final String LIST = "SELECT source, identity FROM known_source";
  private static final String PUT =
      "INSERT INTO known_source (source, identity) VALUES (?, ?) ON CONFLICT (source) DO UPDATE SET identity = excluded.identity";
  private static final String DELETE = "DELETE FROM known_source WHERE source = ?";

  private static final String IS_UPGRADED_AFTER =
      "SELECT 1 FROM subscription_feed WHERE upgraded_in IS NOT NULL AND (named_at IS NULL OR named_at > ?)";

  /** The identity of each source's database. */
  public Map<String, String> identities() {
    return first.read(view -> view.map(LIST, row -> row.text(1), row -> row.text(2)));
  }

  /**
   * Records a source's database. If it replaces an earlier one, each subscription gets a miss in
   * the new database.
   */
  public void remember(String source, Database database, Runnable recordMiss) {
    // An unknown source with a change of kinds shows that the first database went back. The change
    // is read first, or a source that another replica is adding would look like that too.
    long change = database.read(KindChangeTable::latest);
    var known = identities().get(source);
    if (!database.identity().equals(known)) {
      if (known != null) {
        recordMiss.run();
      } else if (change > 0 && first.read(view -> view.exists(IS_UPGRADED_AFTER, change))) {
        recordRollback();
      }
      first.writeReadCommitted(tx -> tx.change(PUT, source, database.identity()));
    }
  }

  /** Forgets a source that has no database any more. The first source gets the misses. */
  public void forget(String source, Runnable recordMiss) {
    recordMiss.run();
    first.writeReadCommitted(tx -> tx.change(DELETE, source));
  }

  /**
   * The first database went back to before the migration that added this table, and the source did
   * not. The release of that backup may since have run the old subscriptions, and so skipped kinds
   * that were added after it.
   */
  private void recordRollback() {
    if (RestoredTypeTable.addRollback(first, "before the upgrade")) {
      LOG.warn(
          "the first database has gone back to before the upgrade and counts as restored; check the subscriptions and their kinds");
    }
  }
}
