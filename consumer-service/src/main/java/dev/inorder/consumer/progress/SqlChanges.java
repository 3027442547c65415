package dev.inorder.consumer.progress;

import static java.util.Comparator.comparingLong;

import dev.inorder.consumer.model.ChangePage;
import dev.inorder.consumer.model.InboxEntry.FlowSeq;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.RestoredTypeTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * What changed in the consumer's database, by the positions of its effects and stalls.
 *
 * <p>Positions are in commit order: SQLite has one writer, and on PostgreSQL they are assigned
 * under a lock. So whoever sees a position sees every one before it.
 */
public final class SqlChanges {
  private static final Pattern TEXT =
      Pattern.compile("([^.]+)\\.(\\d{1,18})\\.([^.]+)\\.(\\d{1,18})");

  private static final String NO_MARK = "0";

  private final Database database;
  private final Supplier<String> incarnation;

  public SqlChanges(Database database) {
    this.database = database;
    this.incarnation = database.incarnations();
  }

  /** The last effect that was read, with its {@linkplain EffectTable#markOf mark}, and stall. */
  private record Position(long effect, String mark, long stall) {
    static final Position START = new Position(0, NO_MARK, 0);
  }

  /** An effect, or the last deleted one of a flow. */
  private record EffectMark(long position, FlowSeq step, String mark) {}

  ChangePage read(Snapshot view, String after, int limit) {
    var known = parse(view, after);
    var from = known.orElse(Position.START);
    var effects = applied(view, from.effect, limit);
    var stalls = StallTable.list(view, from.stall, limit);
    var next =
        new Position(
            effects.isEmpty() ? from.effect : effects.getLast().position(),
            effects.isEmpty() ? from.mark : effects.getLast().mark(),
            stalls.isEmpty() ? from.stall : stalls.getLast().position());
    boolean isFromStart = known.isEmpty() && !after.isEmpty();
    boolean hasMore = effects.size() == limit || stalls.size() == limit;
    return new ChangePage(
        ProjectionTable.applied(view, effects.stream().map(EffectMark::step).toList()),
        stalls,
        text(next),
        hasMore,
        SourceTable.latest(view),
        isFromStart,
        List.of());
  }

  /**
   * Whether the effect that a position names is missing here. A position can be unknown for other
   * reasons, such as a typing error or a copy that has lost nothing.
   */
  public boolean lacks(String position) {
    var parts = TEXT.matcher(position);
    // The cursors of interventions and unhandled flows may follow.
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
      // The day bounds the rows that mistyped positions can add.
      if (RestoredTypeTable.addRollback(database, own + " " + LocalDate.now(ZoneOffset.UTC))) {
        LoggerFactory.getLogger(SqlChanges.class)
            .warn(
                "the relay's inbox has gone back to an earlier state and counts as restored; handlers may get events again");
      }
    }
  }

  /** The newest effect is never deleted, so any deleted one leaves a hole before a later one. */
  private static List<EffectMark> applied(Snapshot view, long after, int limit) {
    var effects =
        EffectTable.list(view, Optional.empty(), after, limit).stream()
            .map(effect ->
                new EffectMark(
                    effect.position(),
                    new FlowSeq(effect.flowId(), effect.seq()),
                    EffectTable.markOf(effect.eventId().value())))
            .toList();
    if (effects.isEmpty() || effects.getLast().position == after + effects.size()) {
      return effects;
    }
    var bases =
        BaseTable.between(view, after, effects.getLast().position, limit).stream()
            .map(base ->
                new EffectMark(base.position(), new FlowSeq(base.flow(), base.seq()), NO_MARK));
    return Stream.concat(effects.stream(), bases)
        .sorted(comparingLong(EffectMark::position))
        .limit(limit)
        .toList();
  }

  /** Whether the effect with a mark is at a position, or may have been until it was deleted. */
  private static boolean holds(Snapshot view, long position, String mark) {
    var found = EffectTable.markOf(view, position);
    if (position == 0 || (found.equals(mark) && !found.equals(NO_MARK))) {
      return found.equals(mark);
    }
    return (found.equals(NO_MARK) || mark.equals(NO_MARK))
        && position <= DeletionTable.position(view);
  }

  /** The position that a text names, if this database ever gave it. */
  private Optional<Position> parse(Snapshot view, String text) {
    var parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return SqlReleasedCursor.lastEffect(view, incarnation.get(), text)
          .map(effect -> new Position(effect, EffectTable.markOf(view, effect), 0));
    }
    long effect = Long.parseLong(parts.group(2));
    var named = new Position(effect, parts.group(3), Long.parseLong(parts.group(4)));
    boolean isOurs =
        text(named).equals(text)
            && holds(view, effect, named.mark)
            && (named.stall == 0 || named.stall <= StallTable.last(view));
    return isOurs ? Optional.of(named) : Optional.empty();
  }

  private String text(Position position) {
    return incarnation.get() + "." + position.effect + "." + position.mark + "." + position.stall;
  }

  /**
   * Translates a progress position that release 0.1 gave on PostgreSQL, where it went by
   * transaction IDs. Otherwise the first request after an upgrade would restart the feed.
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
              && parts.group(4).equals(EffectTable.markOf(view, position))
          ? view.find(LAST_READ, row -> row.integer(1), parts.group(2), position)
          : Optional.empty();
    }
  }
}
