package dev.inorder.storage.service;

import dev.inorder.kit.database.ByteBudget;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The SQL that moves old rows from a ledger (outbox or inbox) to its archive tables.
 *
 * @param last finds, behind a position of the ledger and so many rows further, a row's position and
 *     the milliseconds since 1970 when it came
 * @param endStates those in which a flow is archived as a whole
 */
public record Archive(String last, List<Rule> rules, List<String> endStates) {

  /**
   * Archives one kind of unit: a whole flow, or one event.
   *
   * @param due finds the id and size of each unit that starts after position ?1 and up to ?2, and
   *     is older than ?3; ?4 is the end states
   * @param add copies the units with the given ids to the archive
   * @param remove deletes them from the ledger
   */
  public record Rule(String due, Sql add, String remove) {
    /** Moves units and returns the number of rows. */
    public int move(Transaction tx, List<String> ids) {
      tx.change(add.in(tx), ids);
      return tx.change(remove, ids);
    }
  }

  /** The rows after one position and up to another that are older than a time. */
  public record Window(long after, long last, Instant before) {}

  private record Unit(String id, long bytes) {}

  /** The position of a row, and when it came. */
  public record RowPosition(long position, Instant at) {}

  /** Of the next so many rows behind a position the last; nothing where there are fewer. */
  public Optional<RowPosition> last(Snapshot view, long after, int rows) {
    return view.find(
        last, row -> new RowPosition(row.integer(1), row.time(2).orElseThrow()), after, rows - 1);
  }

  public boolean hasDue(Snapshot view, Window window) {
    return rules.stream().anyMatch(rule -> !due(view, rule, window).isEmpty());
  }

  /** Moves what is due, within a {@link ByteBudget}, and returns the number of rows. */
  public int move(Transaction tx, Window window) {
    var budget = new ByteBudget();
    int moved = 0;
    for (var rule : rules) {
      var ids = budget.take(due(tx, rule, window), Unit::bytes).stream().map(Unit::id).toList();
      moved += rule.move(tx, ids);
    }
    return moved;
  }

  private List<Unit> due(Snapshot view, Rule rule, Window window) {
    return view.list(
        rule.due,
        row -> new Unit(row.text(1), row.integer(2)),
        window.after,
        window.last,
        window.before.toEpochMilli(),
        endStates);
  }
}
