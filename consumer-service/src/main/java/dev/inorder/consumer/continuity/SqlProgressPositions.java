package dev.inorder.consumer.continuity;

import dev.inorder.consumer.store.StallTable;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Writes and checks the position from which a relay reads this consumer's progress. The producer
 * stores it, so one that names a missing effect reveals that this database was restored.
 */
public record SqlProgressPositions(Database database, Supplier<String> incarnation) {
  /** The fingerprint of an effect that is deleted or missing. */
  public static final String NO_EVENT = "0";

  private static final Pattern TEXT =
      Pattern.compile("([^.]+)\\.(\\d{1,18})\\.([^.]+)\\.(\\d{1,18})");
  private static final String EVENT_AT = "SELECT event_id FROM effect WHERE position = ?";

  public SqlProgressPositions(Database database) {
    this(database, database.incarnations());
  }

  /**
   * The position of the last effect that the relay has read, a hash of that effect's event ID, and
   * the last position that it has read in the table {@code stall}.
   */
  public record Position(long effect, String fingerprint, long stall) {
    public static final Position START = new Position(0, NO_EVENT, 0);
  }

  public static String fingerprint(String eventId) {
    return Integer.toHexString(eventId.hashCode());
  }

  private static String fingerprint(Snapshot view, long position) {
    return view.find(EVENT_AT, row -> fingerprint(row.text(1)), position).orElse(NO_EVENT);
  }

  /**
   * Whether the effect that a position names is missing here. A position can be unknown for other
   * reasons, such as a typing error or a copy that has lost nothing.
   */
  public boolean lacks(String position) {
    var parts = TEXT.matcher(position);
    // Other parts of the progress response append their own positions to the text.
    return parts.lookingAt()
        && !database.read(view -> holds(view, Long.parseLong(parts.group(2)), parts.group(3)));
  }

  /**
   * Records a restore that this database has not noticed, if it gave a position that it {@link
   * #lacks}.
   */
  public void recordRollback(String position) {
    var own = incarnation.get();
    if (position.startsWith(own + ".")) {
      // The key includes the date, so wrong positions record at most one rollback a day.
      if (RestoredTypeTable.addRollback(database, own + " " + LocalDate.now(ZoneOffset.UTC))) {
        LoggerFactory.getLogger(SqlProgressPositions.class)
            .warn(
                "the relay's inbox has gone back to an earlier state and counts as restored; handlers may get events again");
      }
    }
  }

  /**
   * Whether the effect with a fingerprint is at a position, or may have been until it was deleted.
   */
  private static boolean holds(Snapshot view, long position, String fingerprint) {
    var found = fingerprint(view, position);
    if (position == 0 || (found.equals(fingerprint) && !found.equals(NO_EVENT))) {
      return found.equals(fingerprint);
    }
    return (found.equals(NO_EVENT) || fingerprint.equals(NO_EVENT))
        && position <= DeletionTable.position(view);
  }

  /** The position that a text names, if this database ever gave it. */
  public Optional<Position> parse(Snapshot view, String text) {
    var parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return SqlReleasedCursor.lastEffect(view, incarnation.get(), text)
          .map(effect -> new Position(effect, fingerprint(view, effect), 0));
    }
    long effect = Long.parseLong(parts.group(2));
    var named = new Position(effect, parts.group(3), Long.parseLong(parts.group(4)));
    boolean isOurs =
        text(named).equals(text)
            && holds(view, effect, named.fingerprint)
            && (named.stall == 0 || named.stall <= StallTable.last(view));
    return isOurs ? Optional.of(named) : Optional.empty();
  }

  public String text(Position position) {
    return incarnation.get()
        + "."
        + position.effect
        + "."
        + position.fingerprint
        + "."
        + position.stall;
  }

  /**
   * Translates a progress position that a producer has stored in the first format on PostgreSQL,
   * which went by transaction IDs. Otherwise the first request after an upgrade would restart the
   * feed.
   */
  static final class SqlReleasedCursor {
    private static final Pattern TEXT =
        Pattern.compile("([^.]+)\\.(\\d{1,19})-(\\d{1,18})\\.([^.]+)\\.\\d{1,20}-\\d{1,18}");

    /** The last effect before the first unread one. Those written since have no transaction ID. */
    private static final String LAST_READ =
        """
        SELECT coalesce(max(position), 0) FROM effect WHERE position <= coalesce(
          (SELECT min(position + 0) - 1 FROM effect
            WHERE transaction IS NOT NULL AND (transaction, position) > (CAST(?1 AS xid8), ?2)),
          (SELECT position FROM effect WHERE transaction IS NOT NULL ORDER BY position DESC LIMIT 1)
        )\
        """;

    private SqlReleasedCursor() {}

    /** The position of the effect after which to go on, if this database gave the text. */
    static Optional<Long> lastEffect(Snapshot view, String incarnation, String text) {
      var parts = TEXT.matcher(text);
      if (view.dialect() != Dialect.POSTGRES || !parts.matches()) {
        return Optional.empty();
      }
      long position = Long.parseLong(parts.group(3));
      return parts.group(1).equals(incarnation)
              && parts.group(4).equals(fingerprint(view, position))
          ? view.find(LAST_READ, row -> row.integer(1), parts.group(2), position)
          : Optional.empty();
    }
  }
}
