package dev.inorder.consumer.inspect;

import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.consumer.model.FlowProgress.Next;
import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.ProjectionDataTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.Violations;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.kit.database.ByteBudget;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads projections and effects, each time from one snapshot. */
public final class ProjectionStore {
  private static final int PAGE = 500;

  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;

  public ProjectionStore(Database database) {
    this.database = database;
  }

  /** A flow of which anything was received. */
  public Optional<FlowProgress> find(FlowId flow) {
    return database.read(view -> find(view, flow).map(found -> withDetails(view, found)));
  }

  /**
   * Flows in the order of their ids, behind one or from the first, until the data of one exceeds
   * the byte budget.
   */
  public List<FlowProgress> list(Filter filter, Optional<FlowId> after, int limit) {
    return database.read(view -> {
      var flows = list(view, filter, after, limit);
      var sizes =
          ProjectionDataTable.sizes(view, flows.stream().map(FlowProgress::projection).toList());
      var page =
          new ByteBudget().take(flows, flow -> sizes.getOrDefault(flow.projection().flowId(), 0L));
      return page.stream().map(flow -> withDetails(view, flow)).toList();
    });
  }

  /** The effects of one flow after a seq. */
  public List<Effect> effectsBySeq(FlowId flow, long afterSeq, int limit) {
    return database.read(view -> EffectTable.listBySeq(view, flow, afterSeq, limit));
  }

  /** Effects in the order in which they were done, behind a position. */
  public List<Effect> effects(Optional<FlowId> flow, long after, int limit) {
    return database.read(view -> EffectTable.list(view, flow, after, limit));
  }

  private List<FlowProgress> list(Snapshot view, Filter filter, Optional<FlowId> after, int limit) {
    List<FlowProgress> found = new ArrayList<>();
    var behind = after;
    while (true) {
      var flows = flowsWithPrefix(view, filter, behind);
      flows.stream()
          .flatMap(flow -> find(view, flow).stream())
          .filter(progress -> isWanted(progress, filter))
          .limit(limit - found.size())
          .forEach(found::add);
      if (flows.size() < PAGE || found.size() == limit) {
        return found;
      }
      behind = Optional.of(flows.getLast());
    }
  }

  /** The ids with a prefix are the prefix itself and those that directly follow it. */
  private static List<FlowId> flowsWithPrefix(
      Snapshot view, Filter filter, Optional<FlowId> after) {
    if (filter.prefix().isEmpty()) {
      return flows(view, filter, after);
    }
    var prefix = filter.prefix().get();
    var behind = after.filter(flow -> flow.compareTo(prefix) >= 0);
    var itself =
        Stream.of(prefix)
            .filter(ignored -> behind.isEmpty() && filter.flow().stream().allMatch(prefix::equals));
    var later = flows(view, filter, behind.or(filter::prefix)).stream();
    return Stream.concat(itself, later.takeWhile(flow -> flow.value().startsWith(prefix.value())))
        .toList();
  }

  /** The next flows that may be wanted, out of the smallest set that holds them all. */
  private static List<FlowId> flows(Snapshot view, Filter filter, Optional<FlowId> after) {
    if (filter.flow().isPresent()) {
      var flow = filter.flow().get();
      return after.isEmpty() || flow.compareTo(after.get()) > 0 ? List.of(flow) : List.of();
    }
    return filter
        .progress()
        .map(progress ->
            switch (progress) {
              case BLOCKED -> SqlUnappliedEvents.blockedFlows(view, after, PAGE);
              case READY, GAP -> SqlUnappliedEvents.flowsToApply(view, after, PAGE);
              case IDLE -> appliedFlows(view, filter, after);
            })
        .orElseGet(() -> allFlows(view, filter, after));
  }

  private static List<FlowId> allFlows(Snapshot view, Filter filter, Optional<FlowId> after) {
    var waiting = SqlUnappliedEvents.flowsToApply(view, after, PAGE);
    return Stream.concat(waiting.stream(), appliedFlows(view, filter, after).stream())
        .distinct()
        .sorted()
        .limit(PAGE)
        .toList();
  }

  private static List<FlowId> appliedFlows(Snapshot view, Filter filter, Optional<FlowId> after) {
    return ProjectionTable.list(view, filter.type(), after, PAGE).stream()
        .map(Projection::flowId)
        .toList();
  }

  private static boolean isWanted(FlowProgress progress, Filter filter) {
    return filter.progress().map(progress.next().progress()::equals).orElse(true)
        && (filter.type().isEmpty() || filter.type().equals(progress.projection().type()))
        && filter.state().map(progress.projection().standing().state()::equals).orElse(true);
  }

  private Optional<FlowProgress> find(Snapshot view, FlowId flow) {
    var known = ProjectionTable.find(view, flow);
    var projection = known.orElseGet(() -> Projection.unknown(flow));
    var first =
        SqlUnappliedEvents.toApply(view, flow, projection.lastSeq(), 1).stream().findFirst();
    if (known.isEmpty() && first.isEmpty()) {
      return Optional.empty();
    }
    var next = first.map(entry -> next(projection, entry.header())).orElseGet(Next.Idle::new);
    var shown =
        known
            .or(() ->
                first.orElseThrow().load(view).intact().map(event -> beforeFirst(view, event)))
            .orElse(projection);
    return Optional.of(new FlowProgress(shown, next, since(view, flow, next), Optional.empty()));
  }

  private FlowProgress withDetails(Snapshot view, FlowProgress flow) {
    var projection = flow.projection();
    var data =
        projection.type().flatMap(ignored -> ProjectionDataTable.find(view, projection.flowId()));
    var next =
        flow.next() instanceof Next.Blocked(var step, var ignored)
            ? new Next.Blocked(step, violation(view, step))
            : flow.next();
    return new FlowProgress(
        projection,
        next,
        flow.since(),
        data,
        BaseTable.find(view, projection.flowId()),
        ErasureTable.find(view, projection.flowId()));
  }

  /** Validated again instead of stored, so it is also known for what an older version blocked. */
  private Optional<String> violation(Snapshot view, StepOutcome.Blocked step) {
    if (!step.reason().equals(BlockReason.INVALID_PAYLOAD)) {
      return Optional.empty();
    }
    return InboxTable.find(view, step.eventId())
        .flatMap(InboxEntry::intact)
        .flatMap(event ->
            types
                .find(view, event.kind().type())
                .filter(type -> !type.needsValidPayload())
                .flatMap(type -> Violations.of(event, type)));
  }

  /** A flow without an applied event is shown in the initial state of its waiting event's type. */
  private Projection beforeFirst(Snapshot view, Event waiting) {
    var type = waiting.kind().type();
    var start = types.find(view, type).map(known -> known.shape().start()).orElse(FlowType.START);
    return new Projection(waiting.flowId(), 0, start, History.START, type);
  }

  private static Optional<Instant> since(Snapshot view, FlowId flow, Next next) {
    return switch (next.progress()) {
      case IDLE, READY -> Optional.empty();
      case GAP, BLOCKED -> StallTable.find(view, flow).map(Stall::since);
    };
  }

  private static Next next(Projection projection, InboxEntry first) {
    if (!first.follows(projection)) {
      return new Next.Gap(projection.nextSeq());
    }
    return first
        .reason()
        .map(reason -> new StepOutcome.Blocked(first.eventId(), projection.nextSeq(), reason))
        .<Next>map(step -> new Next.Blocked(step, Optional.empty()))
        .orElseGet(Next.Ready::new);
  }

  /** Which flows a list shows; nothing where all are. */
  public record Filter(
      Optional<FlowId> flow,
      Optional<Progress> progress,
      Optional<String> state,
      Optional<String> type,
      Optional<FlowId> prefix) {}
}
