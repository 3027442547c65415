package dev.inorder.consumer.progress;

import dev.inorder.consumer.store.KindChangeTable;
import dev.inorder.consumer.store.RestoredTypeTable;
import dev.inorder.consumer.subscription.queue.KindHistoryTable;
import dev.inorder.event.Digest;
import dev.inorder.storage.Database;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the bookmark that a producer keeps for this database, and records a rollback if the
 * database lacks what a returned one names (decision 0049).
 */
public final class BookmarkStore {
  private static final Logger LOG = LoggerFactory.getLogger(BookmarkStore.class);
  private static final Pattern TEXT =
      Pattern.compile(
          "(?<identity>\\w+)\\.(?<incarnation>\\w+)\\.(?<pages>\\d{1,18})\\.(?<change>\\d{1,18})");
  private static final String LACKS_PAGE = "SELECT 1 FROM upstream WHERE version < ?";
  private static final Duration TRUSTED = Duration.ofMillis(250);

  private final Database database;
  private final String place;
  private final String identity;
  private volatile AtomicReference<String> incarnation = new AtomicReference<>("");
  private volatile Latest latest = new Latest("", System.nanoTime());

  /** One record a day bounds the rows of a disk clone, which falls behind again and again. */
  private volatile LocalDate pagesLostOn = LocalDate.MIN;

  private record Latest(String bookmark, long trustedUntil) {}

  /**
   * Reads the database's identity.
   *
   * @param place its schema or file, for messages
   */
  public BookmarkStore(Database database, String place) {
    this.database = database;
    this.place = place;
    this.identity = hash(database.identity());
    database.onReconnect(ignored -> incarnation = new AtomicReference<>(""));
  }

  /**
   * Returns a bookmark.
   *
   * @param pages how many pages of a feed the database has stored
   * @param change see {@link KindChangeTable#LATEST}
   */
  public String of(long pages, long change) {
    return identity + "." + incarnation() + "." + pages + "." + change;
  }

  /** Checks a relay's bookmark, and returns the current one. */
  String renew(String bookmark) {
    var known = latest;
    if (bookmark.equals(known.bookmark) && System.nanoTime() - known.trustedUntil < 0) {
      return bookmark;
    }
    long change = database.poll(KindChangeTable::latest, found -> !bookmark.endsWith("." + found));
    check(bookmark, 0, change);
    var current = of(0, change);
    latest = new Latest(current, System.nanoTime() + TRUSTED.toNanos());
    return current;
  }

  /**
   * Records a rollback if a bookmark reveals one. The pages and the change that the database
   * recently had only save queries.
   */
  public void check(String bookmark, long knownPages, long knownChange) {
    var parts = TEXT.matcher(bookmark);
    if (!parts.matches() || !parts.group("identity").equals(identity)) {
      return;
    }
    boolean isNoticed = hasNoticedRestoreFrom(parts.group("incarnation"));
    long pages = Long.parseLong(parts.group("pages"));
    long change = Long.parseLong(parts.group("change"));
    if (change != knownChange && database.read(view -> KindChangeTable.lacks(view, change))) {
      if (!isNoticed || !isRestoreRecordedBefore(change)) {
        recordLostChange(change);
      }
    } else if (!isNoticed
        && pages > knownPages
        && database.read(view -> view.exists(LACKS_PAGE, pages))) {
      recordLostPages(bookmark);
    }
  }

  private String incarnation() {
    return incarnation.updateAndGet(
        known -> known.isEmpty() ? hash(database.incarnation()) : known);
  }

  private boolean hasNoticedRestoreFrom(String earlier) {
    var own = incarnation();
    return !own.equals(earlier) && !own.equals(identity);
  }

  /** Release 0.3 leaves no mark on what it does to a restored backup from before the upgrade. */
  private boolean isRestoreRecordedBefore(long change) {
    var own = database.incarnation();
    return database.read(view -> RestoredTypeTable.coversEffectsSince(view, own, change));
  }

  private void recordLostChange(long change) {
    boolean isNew =
        database.writeReadCommitted(tx -> {
          var position = RestoredTypeTable.addLostChange(tx, change);
          position.ifPresent(last -> KindHistoryTable.rollBackTo(tx, last));
          return position.isPresent();
        });
    if (isNew) {
      LOG.warn(
          "the inbox in {} has gone back to before a change of its subscriptions and counts as restored; check them and their kinds, and expect handlers to get events again",
          place);
    }
  }

  private void recordLostPages(String bookmark) {
    var today = LocalDate.now(ZoneOffset.UTC);
    if (!today.equals(pagesLostOn) && RestoredTypeTable.addRollback(database, bookmark)) {
      pagesLostOn = today;
      LOG.warn(
          "the inbox in {} has gone back to an earlier state and counts as restored; handlers may get events again",
          place);
    }
  }

  public static String hash(String text) {
    var digest = Digest.of(text).value();
    return digest.substring(digest.length() - 12);
  }
}
