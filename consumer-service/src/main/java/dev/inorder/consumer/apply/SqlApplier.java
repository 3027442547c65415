package dev.inorder.consumer.apply;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.inorder.consumer.apply.ApplyEvent.Round;
import dev.inorder.consumer.apply.ApplyEvent.Stalled;
import dev.inorder.consumer.continuity.RestoredTypeTable;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.ApplyRun.Stop;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.model.StepOutcome.Applied;
import dev.inorder.consumer.model.StepOutcome.Blocked;
import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.ProjectionDataTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlLazyEntry;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.Base;
import dev.inorder.event.Damage;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies each flow's next events from the inbox. One transaction updates the {@link Projection},
 * marks the event as applied and adds the effect that subscriptions read.
 */
public final class SqlApplier implements Applier {
  /** A flow's turn ends after this many bytes, so that other flows get a part of the round. */
  private static final int BYTES_PER_TURN = ByteBudget.BYTES / 4;

  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;
  private final Consumer<Round> rounds;

  /**
   * Prepares to apply.
   *
   * @param clock says when steps are done, and since when a flow stands still; nothing is decided
   *     by it
   * @param rounds told of each transaction, once it is on disk
   */
  public SqlApplier(Database database, InstantSource clock, Consumer<Round> rounds) {
    this.database = database;
    this.clock = clock;
    this.rounds = rounds;
  }

  @Override
  public ApplyRun apply(FlowId flow, int most) {
    return apply(List.of(flow), most).getFirst();
  }

  @Override
  public List<ApplyRun> apply(List<FlowId> flows, int most) {
    var round = database.write(tx -> apply(tx, flows, most));
    rounds.accept(round);
    return round.runs();
  }

  /** Announces a round that another class's transaction has committed. */
  public void committed(Round round) {
    rounds.accept(round);
  }

  /** Prepares to apply a page's events while a transaction accepts them. */
  public SqlArrivals arrivals(Transaction tx, RecentFlows recent, List<Event> page) {
    return new SqlArrivals(tx, types.in(tx), recent, page);
  }

  /** The result of applying one flow's waiting events. */
  private record Turn(
      Projection from,
      Projection to,
      List<InboxEntry> done,
      List<Event> events,
      List<Applied> effects,
      ApplyRun run,
      long bytes) {
    boolean hasMoved() {
      return !done.isEmpty();
    }
  }

  /** All flows are read and written together where possible, to save round trips. */
  public Round apply(Transaction tx, List<FlowId> flows, int most) {
    tx.reusePlans();
    var now = clock.instant();
    var lookup = types.in(tx);
    var turns = turns(tx, flows, most, lookup);
    var moved = turns.stream().filter(Turn::hasMoved).toList();
    var done = moved.stream().flatMap(turn -> turn.done.stream()).toList();
    ProjectionTable.move(tx, moved.stream().collect(toMap(Turn::from, Turn::to)));
    keepTyped(tx, moved.stream().map(Turn::events).toList(), lookup, Map.of());
    var effects = moved.stream().flatMap(turn -> turn.effects.stream()).toList();
    int started =
        SqlReservedSteps.skipped(
            tx,
            moved.stream().map(Turn::from).toList(),
            effects.stream().map(Applied::effect).toList(),
            lookup);
    InboxTable.markApplied(tx, done);
    var stalls = turns.stream().flatMap(turn -> newStall(tx, turn).stream()).toList();
    if (!done.isEmpty() || !stalls.isEmpty()) {
      keepEffects(tx, effects, now);
      StallTable.remove(tx, moved.stream().map(turn -> turn.to.flowId()).toList());
      var since = now.truncatedTo(ChronoUnit.MILLIS);
      stalls.forEach(stall -> StallTable.put(tx, stall.flow(), stall.step(), since));
      reopenErasures(tx, turns, now);
    }
    return new Round(now, turns.stream().map(Turn::run).toList(), done, stalls, started);
  }

  /** An event may have been accepted while its flow's erasure committed. */
  private static void reopenErasures(Transaction tx, List<Turn> turns, Instant now) {
    turns.stream()
        .filter(turn -> !turn.hasMoved() && turn.to.standing().equals(FlowType.ERASED))
        .filter(turn -> turn.run.stopped() instanceof StepOutcome.Stalled)
        .forEach(turn -> ErasureTable.reopen(tx, turn.to.flowId(), now));
  }

  /** The turns of the leading flows, until their events and merged data exceed the byte budget. */
  private List<Turn> turns(
      Transaction tx, List<FlowId> flows, int most, FlowTypeTable.Lookup lookup) {
    var supported = SchemaStore.supported(tx);
    var known = ProjectionTable.findAll(tx, flows);
    var dataBytes = ProjectionDataTable.sizes(tx, known.values());
    var starts = flows.stream().map(id -> known.getOrDefault(id, Projection.unknown(id))).toList();
    var budget = new ByteBudget();
    List<Turn> turns = new ArrayList<>();
    for (var waiting : SqlUnappliedEvents.toApply(tx, starts, most)) {
      if (budget.isExceeded()) {
        break;
      }
      var start = withState(tx, waiting.flow());
      var turn = turn(tx, start, waiting.events().get(), most, supported, lookup);
      budget.spend(turn.bytes + dataBytes.getOrDefault(start.flowId(), 0L));
      turns.add(turn);
    }
    return turns;
  }

  /**
   * A flow whose events were voided before its type was known has no state yet. This works it out
   * once the type is registered.
   */
  public Projection withState(Snapshot view, Projection flow) {
    return flow.standing().equals(FlowType.UNKNOWN_STATE)
        ? types
            .find(view, flow.type())
            .map(rules -> flow.afterVoided(EffectTable.kinds(view, flow.flowId()), rules))
            .orElse(flow)
        : flow;
  }

  /**
   * Subscriptions and relays read effects by position, and would miss one that commits out of
   * order. So they are written under a lock, and last, so that it is never held while waiting for a
   * flow.
   */
  private static void keepEffects(Transaction tx, List<Applied> steps, Instant now) {
    tx.lock("effect");
    EffectTable.add(tx, steps, now);
  }

  /** Records the kinds of each flow's events, and returns the new merged data. */
  static Map<FlowId, String> keepTyped(
      Transaction tx,
      Collection<List<Event>> flows,
      FlowTypeTable.Lookup types,
      Map<FlowId, String> knownData) {
    // In one order, so that two transactions that first use the same kinds cannot deadlock.
    flows.stream()
        .flatMap(List::stream)
        .map(Event::kind)
        .distinct()
        .sorted(Comparator.comparing(Kind::value))
        .forEach(types::markUsed);
    var merging =
        flows.stream()
            .filter(events ->
                !events.isEmpty() && types.of(events.getFirst().kind()).orElseThrow().merges())
            .toList();
    return ProjectionDataTable.merge(tx, merging, knownData);
  }

  /** Decides how far a flow goes. */
  private Turn turn(
      Transaction tx,
      Projection start,
      List<SqlLazyEntry> waiting,
      int most,
      Set<Integer> supported,
      FlowTypeTable.Lookup types) {
    List<InboxEntry> done = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    List<Applied> effects = new ArrayList<>();
    var projection = start;
    Optional<Stop> stopped = Optional.empty();
    long bytes = 0;
    while (effects.size() < most && bytes < BYTES_PER_TURN && stopped.isEmpty()) {
      var left = waiting.subList(effects.size(), waiting.size());
      var entry = next(projection, left).map(lazy -> lazy.load(tx));
      var next = entry.flatMap(InboxEntry::intact);
      bytes += next.map(Event::bytes).orElse(0);
      StepOutcome step;
      if (entry.isPresent() && next.isEmpty()) {
        step = new Blocked(entry.get().eventId(), entry.get().seq(), Damage.DAMAGED);
      } else if (next.isPresent() && next.get().kind().isErasure()) {
        step = SqlReservedSteps.erasure(tx, projection, next.get(), clock.instant());
      } else if (next.isPresent() && left.getFirst().header().isVoided()) {
        step = skip(projection, next.get(), types);
      } else if (next.flatMap(Base::of).isPresent()) {
        step = SqlReservedSteps.base(tx, projection, next.get(), types.of(next.get().kind()));
      } else {
        step = projection.decide(next, !left.isEmpty(), supported, types::of);
      }
      switch (step) {
        case Applied applied -> {
          done.add(entry.orElseThrow());
          next.filter(event -> applied.effect().voidedTo().isEmpty() && !event.kind().isReserved())
              .ifPresent(events::add);
          effects.add(applied);
          projection = applied.moved();
        }
        case Stop stop -> {
          markBlocked(tx, left, stop);
          stopped = Optional.of(stop);
        }
      }
    }
    var run = new ApplyRun(effects.size(), stopped.orElseGet(ApplyRun.Limit::new));
    return new Turn(start, projection, done, events, effects, run, bytes);
  }

  private static Applied skip(Projection flow, Event event, FlowTypeTable.Lookup types) {
    var step = flow.skip(event, types.of(event.kind()));
    if (!step.moved().standing().equals(flow.standing())) {
      types.markUsed(event.kind());
    }
    return step;
  }

  private static Optional<SqlLazyEntry> next(Projection projection, List<SqlLazyEntry> waiting) {
    return waiting.stream().findFirst().filter(entry -> entry.header().follows(projection));
  }

  /** Returns the flow's stall, unless the same one is already recorded. */
  private static Optional<Stalled> newStall(Transaction tx, Turn turn) {
    var flow = turn.to.flowId();
    if (!(turn.run.stopped() instanceof StepOutcome.Stalled step)
        || (!turn.hasMoved()
            && StallTable.find(tx, flow).map(Stall::step).equals(Optional.of(step)))) {
      return Optional.empty();
    }
    if (step instanceof StepOutcome.Gap) {
      InboxTable.keepWaiting(tx, flow);
    }
    return Optional.of(new Stalled(flow, step, trace(tx, step)));
  }

  private static Optional<TraceParent> trace(Transaction tx, StepOutcome.Stalled step) {
    return step instanceof Blocked(var event, var seq, var reason)
        ? InboxTable.find(tx, event).flatMap(InboxEntry::trace)
        : Optional.empty();
  }

  private static void markBlocked(Transaction tx, List<SqlLazyEntry> left, Stop stop) {
    if (stop instanceof Blocked(var eventId, var seq, var reason)
        && !left.getFirst().header().reason().equals(Optional.of(reason))) {
      InboxTable.markBlocked(tx, left.getFirst().header(), reason);
    }
  }

  /** Applies bases and erasures, for {@link SqlApplier}. */
  static final class SqlReservedSteps {
    private static final String UNWANTED = "SELECT seq FROM flow_start WHERE flow_id = ?";

    private static final String ADD_ERASED_RANGE =
        "INSERT INTO erased_range (flow_id, first_seq, last_seq) VALUES (?, ?, ?) ON CONFLICT (flow_id) DO UPDATE SET last_seq = excluded.last_seq";

    private SqlReservedSteps() {}

    /**
     * The base's effect tells subscriptions what they have missed. An erasure deletes that effect,
     * so its range is kept.
     */
    static StepOutcome base(
        Transaction tx, Projection flow, Event event, Optional<FlowType> rules) {
      var base = Base.of(event).orElseThrow();
      var id = flow.flowId().value();
      var unwanted = tx.listLater(UNWANTED, row -> row.integer(1), id);
      boolean isRestored = RestoredTypeTable.has(tx, base.type());
      var step =
          flow.jump(event, base, unwanted.get().stream().findFirst().orElse(0L), isRestored, rules);
      if (step instanceof Applied && base.isErased()) {
        tx.defer(ADD_ERASED_RANGE, id, flow.nextSeq(), base.seq());
      }
      return step;
    }

    /**
     * The first call only asks retention to delete the flow's payloads. A call after that is done
     * applies the erasure, so that applied means deleted.
     */
    static StepOutcome erasure(Transaction tx, Projection flow, Event event, Instant now) {
      if (ErasureTable.find(tx, flow.flowId())
          .filter(known -> known.seq() == event.seq() && known.isDone())
          .isPresent()) {
        return flow.erase(event);
      }
      ErasureTable.begin(tx, event, now);
      return new StepOutcome.Erasing();
    }

    /**
     * Drops the merged data of flows that have jumped to a base, because it would lack the deleted
     * payloads. Returns how many flows began with a base.
     */
    static int skipped(
        Transaction tx, List<Projection> starts, List<Effect> effects, FlowTypeTable.Lookup types) {
      var bases = effects.stream().filter(effect -> effect.kind().isBase()).toList();
      bases.stream()
          .filter(base -> types.of(base.kind()).filter(FlowType::merges).isPresent())
          .forEach(base -> ProjectionDataTable.abandon(tx, base.flowId()));
      var flows = bases.stream().map(Effect::flowId).collect(toSet());
      int started =
          (int)
              starts.stream()
                  .filter(flow -> flow.lastSeq() == 0 && flows.contains(flow.flowId()))
                  .count();
      if (started > 0) {
        DeletionTable.startedAtBase(tx, started);
      }
      return started;
    }
  }
}
