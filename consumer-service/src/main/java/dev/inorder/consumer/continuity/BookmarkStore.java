package dev.inorder.consumer.continuity;

import dev.inorder.event.Digest;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the bookmark that a producer keeps for this database. If the database lacks what a
 * returned bookmark names, it has had a rollback, which this class records (decision 0049).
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
  private final ObjLongConsumer<Transaction> lostKinds;
  private final String identity;
  private volatile AtomicReference<String> incarnation = new AtomicReference<>("");
  private volatile Latest latest = new Latest("", System.nanoTime());

  /**
   * Of two identical disk images that both fetch, the slower looks rolled back at every fetch. So
   * this is recorded only once a day.
   */
  private volatile LocalDate pagesLostOn = LocalDate.MIN;

  private record Latest(String bookmark, long trustedUntil) {}

  /**
   * Reads the database's identity.
   *
   * @param place its schema or file, for messages
   * @param lostKinds is told the backup's last effect position. A kind that was added to a
   *     subscription after the rollback may be one that the rollback took away, and must then miss
   *     the events after that position
   */
  public BookmarkStore(Database database, String place, ObjLongConsumer<Transaction> lostKinds) {
    this.lostKinds = lostKinds;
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
  String of(long pages, long change) {
    return identity + "." + incarnation() + "." + pages + "." + change;
  }

  /** Checks a relay's bookmark, and returns the current one. */
  public String renew(String bookmark) {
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
   * Records a rollback if a bookmark reveals one. No query is needed if it agrees with the given
   * number of pages and time of the last change of kinds.
   */
  void check(String bookmark, long knownPages, long knownChange) {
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

  /**
   * Whether the recorded restore already covers every effect since a lost change of kinds. It does
   * not if the backup predates the recording of restores, and its own release applied events before
   * the upgrade: the record then takes those for part of the backup.
   */
  private boolean isRestoreRecordedBefore(long change) {
    var own = database.incarnation();
    return database.read(view -> RestoredTypeTable.coversEffectsSince(view, own, change));
  }

  private void recordLostChange(long change) {
    boolean isNew =
        database.writeReadCommitted(tx -> {
          var position = RestoredTypeTable.addLostChange(tx, change);
          position.ifPresent(last -> lostKinds.accept(tx, last));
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

  static String hash(String text) {
    var digest = Digest.of(text).value();
    return digest.substring(digest.length() - 12);
  }
}
