package dev.inorder.consumer.progress;

import dev.inorder.consumer.store.KindChangeTable;
import dev.inorder.consumer.store.RestoredTypeTable;
import dev.inorder.storage.Database;
import java.time.Duration;
import java.util.Locale;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the {@linkplain KindChangeTable latest change of kinds} to a progress position, and records
 * a rollback if a relay returns one that is gone.
 *
 * <p>Its 16 digits extend the cursor of {@link SqlInterventionChanges}. Anywhere else, they would
 * make a replica of release 5c62a616 restart the feed.
 */
public final class BookmarkStore {
  private static final Logger LOG = LoggerFactory.getLogger(BookmarkStore.class);
  private static final Pattern POSITION = Pattern.compile("(.*_\\d+-\\d+)(\\d{16})");
  private static final String NO_INTERVENTION = "_0-0";
  private static final Duration TRUSTED = Duration.ofMillis(250);

  private final Database database;
  private volatile Latest latest = new Latest(0, System.nanoTime());

  private record Latest(long change, long trustedUntil) {}

  public BookmarkStore(Database database) {
    this.database = database;
  }

  static String removeFrom(String position) {
    var parts = POSITION.matcher(position);
    return parts.matches() ? parts.group(1) : position;
  }

  /** Checks the change in a relay's position, and returns the latest one, or 0. */
  long check(String position) {
    var parts = POSITION.matcher(position);
    long sent = parts.matches() ? Long.parseLong(parts.group(2)) : 0;
    var known = latest;
    if (sent == known.change && System.nanoTime() - known.trustedUntil < 0) {
      return sent;
    }
    long change = database.poll(KindChangeTable::latest, ignored -> false);
    if (sent != change
        && database.read(view -> KindChangeTable.lacks(view, sent))
        && position.startsWith(database.incarnation() + ".")
        && RestoredTypeTable.addLostChange(database, sent)) {
      LOG.warn(
          "the inbox has gone back to before a change of its subscriptions, and counts as restored; check their kinds");
    }
    latest = new Latest(change, System.nanoTime() + TRUSTED.toNanos());
    return change;
  }

  static String addTo(String position, long change) {
    return change == 0
        ? position
        : position
            + (position.contains("_") ? "" : NO_INTERVENTION)
            + String.format(Locale.ROOT, "%016d", change);
  }
}
