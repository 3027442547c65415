package dev.inorder.consumer.store;

import dev.inorder.consumer.ChangePage;
import dev.inorder.consumer.Changes;
import dev.inorder.consumer.Stall;
import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Snapshot;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What changed in a database that several processes write.
 *
 * <p>There a row may be committed behind one with a later position, and who had read up to that
 * would never see it. So this goes by transactions, in the order in which they began to write, and
 * only up to the first that is still open.
 */
public final class SharedChanges implements Changes {
  private static final Pattern TEXT =
      Pattern.compile("[^.]+\\.(\\d{1,20})-(\\d{1,18})\\.[^.]+\\.(\\d{1,20})-(\\d{1,18})");

  private static final String EFFECTS =
      """
      SELECT CAST(transaction AS text) AS began, position, flow_id, seq FROM effect
      WHERE (transaction, position) > (CAST(? AS xid8), ?)
      AND transaction < (pg_snapshot_xmin(pg_current_snapshot())::text::bigint + ?)::text::xid8
      ORDER BY transaction, position LIMIT ?\
      """;
  private static final String STALLS =
      """
      SELECT position, flow_id, seq, event_id, reason, since, CAST(transaction AS text) AS began
      FROM stall
      WHERE (transaction, position) > (CAST(? AS xid8), ?)
      AND transaction < (pg_snapshot_xmin(pg_current_snapshot())::text::bigint + ?)::text::xid8
      ORDER BY transaction, position LIMIT ?\
      """;

  /** Also when its row is gone. Empty for a cursor whose transactions the server has lost. */
  private static final String LAST_STALL =
      """
      SELECT coalesce(pg_sequence_last_value(pg_get_serial_sequence('stall', 'position')::regclass), 0)
      WHERE greatest(?::numeric, ?::numeric) < pg_snapshot_xmax(pg_current_snapshot())::text::bigint + ?\
      """;

  private final Database database;
  private volatile long offset;

  private SharedChanges(Database database) {
    this.database = database;
  }

  /** The changes of a database, which may have been brought here from another server. */
  public static SharedChanges of(Database database) {
    var changes = new SharedChanges(database);
    database.onReconnect(tx -> changes.offset = TransactionOffset.adjust(tx));
    changes.offset = database.writeReadCommitted(TransactionOffset::adjust);
    return changes;
  }

  /** A row: the transaction that wrote it, and its position. */
  private record Place(String transaction, long position) {
    static final Place START = new Place("0", 0);

    @Override
    public String toString() {
      return transaction + "-" + position;
    }
  }

  /** The last effect and the last stall that were read. */
  private record Position(Place effect, Place stall) {
    static final Position START = new Position(Place.START, Place.START);
  }

  private record Done(Place place, Step step) {}

  private record Stopped(Place place, Stall stall) {}

  @Override
  public ChangePage read(String after, int limit) {
    return database.poll(view -> read(view, after, limit), page -> !page.next().equals(after));
  }

  private ChangePage read(Snapshot view, String after, int limit) {
    var known = parse(view, after);
    var from = known.orElse(Position.START);
    var effects =
        view.list(
            EFFECTS,
            SharedChanges::done,
            from.effect.transaction,
            from.effect.position,
            offset,
            limit);
    var stalls =
        view.list(
            STALLS,
            SharedChanges::stopped,
            from.stall.transaction,
            from.stall.position,
            offset,
            limit);
    var next =
        new Position(
            effects.isEmpty() ? from.effect : effects.getLast().place,
            stalls.isEmpty() ? from.stall : stalls.getLast().place);
    return new ChangePage(
        ProjectionTable.applied(view, effects.stream().map(Done::step).toList()),
        stalls.stream().map(Stopped::stall).toList(),
        text(view, next),
        effects.size() == limit || stalls.size() == limit,
        SourceTable.latest(view),
        known.isEmpty() && !after.isEmpty());
  }

  /** The position that a text names, if this database ever gave it. */
  private Optional<Position> parse(Snapshot view, String text) {
    var parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    var named =
        new Position(
            new Place(parts.group(1), Long.parseLong(parts.group(2))),
            new Place(parts.group(3), Long.parseLong(parts.group(4))));
    long lastStall =
        view.find(
                LAST_STALL,
                row -> row.integer(1),
                named.effect.transaction,
                named.stall.transaction,
                offset)
            .orElse(-1L);
    boolean isOurs = text(view, named).equals(text) && named.stall.position <= lastStall;
    return isOurs ? Optional.of(named) : Optional.empty();
  }

  private String text(Snapshot view, Position position) {
    return String.join(
        ".",
        database.incarnation(),
        position.effect.toString(),
        EffectTable.markOf(view, position.effect.position),
        position.stall.toString());
  }

  private static Done done(Row row) {
    return new Done(
        new Place(row.text(1), row.integer(2)), new Step(new FlowId(row.text(3)), row.integer(4)));
  }

  private static Stopped stopped(Row row) {
    return new Stopped(new Place(row.text(7), row.integer(1)), StallTable.stall(row));
  }
}
