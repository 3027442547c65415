package dev.inorder.flowtypes.retention;

import static java.util.stream.Collectors.groupingBy;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.StoredBody;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which events go and what their flows' bases become. The service's ledger writes that. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class DeletionStore {
  private static final Logger LOG = LoggerFactory.getLogger("inorder");

  private static final String BODIES =
      """
      SELECT flow_id, seq, coalesce(
        (SELECT body FROM %s WHERE flow_id = step.flow_id AND seq = step.seq),
        (SELECT body FROM typed_archive WHERE flow_id = step.flow_id AND seq = step.seq),
        (SELECT body FROM builtin_archived WHERE flow_id = step.flow_id AND seq = step.seq), '')
      FROM (
        SELECT json_extract(value, '$[0]') AS flow_id, CAST(json_extract(value, '$[1]') AS bigint) AS seq FROM json_each(?)
      ) AS step\
      """;

  /** A built-in flow on SQLite is one row of up to three events. */
  private static final int SMALLEST_READ = 3;

  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final Supplier<SqlLedger> ledgers;

  /** Whether the last window had something to delete, so that the next is not read twice. */
  private boolean isBusy;

  /**
   * Prepares to delete.
   *
   * @param ledgers called before each transaction, so it may use any database
   */
  public DeletionStore(Database database, Supplier<SqlLedger> ledgers) {
    this.database = database;
    this.ledgers = ledgers;
  }

  private record Judged(Window window, Map<FlowId, Prefix> prefixes) {}

  /** Judges the next events that are older than a time, and deletes nothing. */
  public Window look(ScanPosition from, Cutoff before, int limit) {
    var ledger = ledgers.get();
    return database.read(
        view -> judge(view, ledger, from, ledger.after(view, from, limit), before).window);
  }

  /** Deletes those of the next events that are older than a time, and that nothing holds. */
  public Window delete(ScanPosition from, Cutoff before) {
    var ledger = ledgers.get();
    if (!isBusy) {
      var seen =
          database.read(view -> judge(view, ledger, from, next(view, ledger, from), before).window);
      if (seen.due().isEmpty()) {
        return seen;
      }
    }
    var done =
        ledger.write(tx -> {
          tx.reusePlans();
          var judged = judge(tx, ledger, from, next(tx, ledger, from), before);
          var seen = judged.window;
          return new Window(
              seen.due(),
              seen.held(),
              delete(tx, ledger, seen.due(), judged.prefixes),
              seen.next(),
              seen.newest());
        });
    isBusy = done.deleted() > 0;
    database.shrink();
    return done;
  }

  /** The flows that still have to be erased here, in the order of their IDs. */
  public List<FlowId> erasing(Optional<FlowId> after, int limit) {
    return database.poll(view -> ErasureTable.pending(view, after, limit), ignored -> false);
  }

  /**
   * Deletes some of the events before a flow's erasure. Reads first, because a held erasure is
   * looked at again and again.
   */
  public Erased erase(FlowId flow) {
    var ledger = ledgers.get();
    ledger.beginErasure(flow);
    if (database.read(view -> erasable(view, ledger, flow)).isEmpty()) {
      return new Erased(0, false);
    }
    return ledger.write(tx ->
        erasable(tx, ledger, flow)
            .map(steps -> {
              if (steps.isEmpty()) {
                ledger.clear(tx, flow);
                return new Erased(0, true);
              }
              return new Erased(
                  delete(tx, ledger, steps, ledger.prefixes(tx, List.of(flow))), false);
            })
            .orElseGet(() -> new Erased(0, false)));
  }

  /**
   * Removes what is left in the file of flows that have no such events, and ends their erasures.
   * Returns those that have ended.
   */
  public List<FlowId> finish(List<FlowId> flows) {
    database.scrub();
    return flows.stream().filter(ledgers.get()::finish).toList();
  }

  void reopenErasures() {
    ledgers.get().reopenErasures();
  }

  public Totals totals() {
    return database.read(DeletionTable::totals);
  }

  /**
   * The next events before a flow's erasure. The list is empty if none is left, and absent if the
   * first is held.
   */
  private static Optional<List<StoredStep>> erasable(Snapshot view, SqlLedger ledger, FlowId flow) {
    var prefix = ledger.prefixes(view, List.of(flow)).get(flow);
    if (prefix == null) {
      return Optional.of(List.of());
    }
    if (!prefix.now().isErased()) {
      return Optional.empty();
    }
    var left =
        ledger.first(view, flow, atOnce(view)).stream()
            .filter(step -> step.seq() < prefix.keptFrom())
            .toList();
    var free =
        withinBudget(left).stream().takeWhile(step -> prefix.hold().apply(step).isEmpty()).toList();
    return Optional.of(free).filter(ignored -> left.isEmpty() || !free.isEmpty());
  }

  private static List<StoredStep> next(Snapshot view, SqlLedger ledger, ScanPosition from) {
    return withinBudget(ledger.after(view, from, atOnce(view)));
  }

  /** Events in one transaction. SQLite's other writers wait for it to end. */
  private static int atOnce(Snapshot view) {
    return view.dialect() == Dialect.SQLITE ? 100 : 200;
  }

  private static List<StoredStep> withinBudget(List<StoredStep> steps) {
    return new ByteBudget().take(steps, StoredStep::bytes);
  }

  /** A list ends with the first window that has no old event, so one wrong time does not end it. */
  private Judged judge(
      Snapshot view, SqlLedger ledger, ScanPosition from, List<StoredStep> stored, Cutoff before) {
    stored.stream().filter(before::isInFuture).findFirst().ifPresent(this::warnOnce);
    var steps =
        before.corrected(
            stored,
            key ->
                ledger.after(view, new ScanPosition(from.scan(), key), SMALLEST_READ).stream()
                    .reduce((first, next) -> first.key() == next.key() ? next : first));
    var old = steps.stream().filter(before::isOld).toList();
    if (old.isEmpty()) {
      var next =
          Optional.of(new ScanPosition(from.scan() + 1, 0))
              .filter(place -> place.scan() < ledger.scans());
      return new Judged(new Window(List.of(), Map.of(), 0, next, 0), Map.of());
    }
    var prefixes = ledger.prefixes(view, old.stream().map(StoredStep::flow).distinct().toList());
    var newest = ledger.newest(view);
    List<StoredStep> due = new ArrayList<>();
    Map<StoredStep, Hold> held = new HashMap<>();
    Set<FlowId> stopped = new HashSet<>();
    for (var step : steps) {
      var prefix = prefixes.get(step.flow());
      boolean stays =
          !before.isOld(step)
              || newest.stream()
                  .anyMatch(each -> each.flow().equals(step.flow()) && each.seq() <= step.seq());
      if (prefix == null || stays || step.seq() >= prefix.keptFrom()) {
        stopped.add(step.flow());
      } else if (!stopped.contains(step.flow())) {
        prefix
            .hold()
            .apply(step)
            .ifPresentOrElse(hold -> held.put(step, hold), () -> due.add(step));
      }
    }
    long top = newest.stream().mapToLong(StoredStep::position).max().orElse(0);
    return new Judged(
        new Window(
            due, held, 0, Optional.of(new ScanPosition(from.scan(), steps.getLast().key())), top),
        prefixes);
  }

  private void warnOnce(StoredStep step) {
    if (hasWarned.compareAndSet(false, true)) {
      LogMembers.of(LOG.atWarn(), step.flow().value())
          .log(
              "seq {} of flow {} is dated {}, so a clock was ahead or is behind; retention keeps such events until a later one is due",
              step.seq(),
              step.flow(),
              step.at());
    }
  }

  /** Deletes those of the events that are the first of their flows, and returns their number. */
  private int delete(
      Transaction tx, SqlLedger ledger, List<StoredStep> due, Map<FlowId, Prefix> prefixes) {
    var byFlow =
        due.stream().collect(groupingBy(StoredStep::flow, TreeMap::new, Collectors.toList()));
    Function<List<StoredStep>, Prefix> prefixOf =
        steps -> Objects.requireNonNull(prefixes.get(steps.getFirst().flow()));
    var runs =
        byFlow.values().stream()
            .filter(steps -> isFirst(tx, ledger, prefixOf.apply(steps), steps.getFirst()))
            .toList();
    var events =
        events(
            tx,
            ledger,
            runs.stream()
                .filter(steps -> prefixOf.apply(steps).needsBodies(steps))
                .flatMap(List::stream)
                .toList());
    Map<Optional<String>, FlowType> known = new HashMap<>();
    List<Cut> cuts = new ArrayList<>();
    for (var steps : runs) {
      var prefix = prefixOf.apply(steps);
      var type =
          known.computeIfAbsent(
              prefix.now().type(), name -> types.find(tx, name).orElse(FlowType.UNREGISTERED));
      cuts.add(prefix.cut(steps, type, events));
    }
    int deleted = cuts.stream().mapToInt(cut -> cut.steps().size()).sum();
    if (deleted > 0) {
      ledger.delete(tx, cuts);
      // A base that a refill put back was counted as the event that it stands for.
      long first =
          cuts.stream()
              .flatMap(cut -> cut.steps().stream().filter(step -> step.seq() > cut.fromSeq()))
              .count();
      DeletionTable.add(
          tx, first, cuts.stream().mapToLong(cut -> cut.last().position()).max().orElseThrow());
    }
    return deleted;
  }

  /** Earlier events may have been held when the walk passed them. */
  private static boolean isFirst(Snapshot view, SqlLedger ledger, Prefix prefix, StoredStep step) {
    return step.seq() <= prefix.baseSeq() + 1
        || ledger.first(view, step.flow(), 1).stream().allMatch(first -> first.seq() == step.seq());
  }

  private static Function<StoredStep, Optional<Event>> events(
      Snapshot view, SqlLedger ledger, List<StoredStep> steps) {
    Map<List<?>, String> bodies =
        steps.isEmpty()
            ? Map.of()
            : view.map(
                BODIES.formatted(ledger.table()),
                row -> List.of(row.text(1), row.integer(2)),
                row -> row.text(3),
                steps.stream().map(DeletionStore::key).toList());
    return step -> {
      var found =
          StoredBody.parse(bodies.getOrDefault(key(step), ""))
              .filter(event -> event.flowId().equals(step.flow()) && event.seq() == step.seq());
      if (found.isEmpty()) {
        LogMembers.of(LOG.atWarn(), step.flow().value())
            .log(
                "deleting the damaged event at seq {} of flow {}; its base will have no history hash",
                step.seq(),
                step.flow());
      }
      return found;
    };
  }

  private static List<?> key(StoredStep step) {
    return List.of(step.flow().value(), step.seq());
  }

  /**
   * Some old events.
   *
   * @param due those that nothing holds
   * @param next empty where the walk is over
   * @param newest the highest position in the database
   */
  public record Window(
      List<StoredStep> due,
      Map<StoredStep, Hold> held,
      int deleted,
      Optional<ScanPosition> next,
      long newest) {}

  /** How many events one transaction deleted, and whether it found none left to delete. */
  public record Erased(int deleted, boolean isCleared) {}

  /** What was deleted so far, and what is being erased since when. */
  public record Totals(
      long deletedEvents, long startedAtBase, long erasingFlows, Optional<Instant> erasingSince) {}

  /**
   * A flow's erasure, as one database knows it.
   *
   * @param seq that of the erasure event
   * @param isDone whether this database no longer has the earlier events
   */
  public record Erasure(long seq, boolean isDone) {}

  /**
   * How far a walk over the stored events has come.
   *
   * @param scan which of the service's ordered lists it is in
   * @param after the last key that was seen there
   */
  public record ScanPosition(int scan, long after) {
    public static final ScanPosition START = new ScanPosition(0, 0);

    private static final Pattern TEXT = Pattern.compile("(\\d)\\.(\\d{1,18})");

    static Optional<ScanPosition> parse(String text) {
      var parts = TEXT.matcher(text);
      return parts.matches()
          ? Optional.of(
              new ScanPosition(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
          : Optional.empty();
    }

    @Override
    public String toString() {
      return scan + "." + after;
    }
  }
}
