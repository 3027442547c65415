package dev.inorder.producer.store;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.event.Progress;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.GroupCommit;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.Advance;
import dev.inorder.producer.AdvanceOutcome;
import dev.inorder.producer.Flow;
import dev.inorder.producer.FlowReport;
import dev.inorder.producer.Flows;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.Situation;
import dev.inorder.types.FlowType;
import dev.inorder.types.Violations;
import dev.inorder.types.store.FlowTypeTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** The flows in the producer's database. */
public final class SqlFlows implements Flows {
  /** A flow that another transaction has locked must not hold up the rest of a group. */
  private static final String DO_NOT_WAIT_LONG = "SET LOCAL lock_timeout = '100ms'";

  /** How long an advance is retried while its flow is locked. */
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

  private static final int OPTIMISTIC_ATTEMPTS = 2;

  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;
  private final GroupCommit<Request, List<AdvanceOutcome>> group =
      new GroupCommit<>(this::write, LOCK_TIMEOUT);

  public SqlFlows(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
  }

  private record Request(List<Advance> advances, int room) {}

  /** SQLite's writer groups commits itself, and a batch is a group already. */
  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    var request = new Request(requests, room);
    if (!database.isShared()) {
      return database.write(tx -> advance(tx, List.of(request))).getFirst();
    }
    return requests.size() == 1 ? group.commit(request) : group.commitAlone(request);
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return database.read(view -> find(view, flow));
  }

  @Override
  public Optional<Situation> situation(FlowId flow) {
    return database.read(view -> situation(view, types, flow));
  }

  @Override
  public List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return database.read(view ->
        FlowTable.list(view, filter, behind, limit).stream()
            .map(flow -> report(view, flow))
            .toList());
  }

  /**
   * Takes no locks at first, and is retried if a flow has moved meanwhile. SQL appends queue for
   * the flow's lock and could win every time, so after a few attempts this queues too.
   */
  private List<List<AdvanceOutcome>> write(List<Request> requests) {
    var attempts = new AtomicInteger();
    Optional<List<List<AdvanceOutcome>>> outcomes =
        database.write(tx -> {
          if (attempts.incrementAndGet() > OPTIMISTIC_ATTEMPTS) {
            return Optional.empty();
          }
          tx.defer(DO_NOT_WAIT_LONG);
          return Optional.of(advance(tx, requests));
        });
    return outcomes.orElseGet(() ->
        database.writeReadCommitted(tx -> {
          tx.defer(DO_NOT_WAIT_LONG);
          FlowTable.lock(tx, events(requests).stream().map(Event::flowId).toList());
          return advance(tx, requests);
        }));
  }

  private static List<Event> events(List<Request> requests) {
    return requests.stream().flatMap(each -> each.advances.stream()).map(Advance::event).toList();
  }

  private List<List<AdvanceOutcome>> advance(Transaction tx, List<Request> requests) {
    tx.reusePlans();
    var ledger = new CommittedLedger(tx, types.in(tx));
    if (database.isShared()) {
      ledger.prefetch(events(requests));
    }
    List<List<AdvanceOutcome>> outcomes = new ArrayList<>(requests.size());
    for (var request : requests) {
      outcomes.add(ledger.decide(request.advances, request.room));
    }
    ledger.write(clock.instant());
    return outcomes;
  }

  /** A flow, unless neither side is known to have anything of it. */
  static Optional<FlowReport> find(Snapshot view, FlowId id) {
    var report = report(view, FlowTable.find(view, id).orElseGet(() -> Flow.unknown(id)));
    return report.isKnown() ? Optional.of(report) : Optional.empty();
  }

  static Optional<Situation> situation(Snapshot view, FlowTypeTable types, FlowId id) {
    return find(view, id).map(report -> situation(view, types, report));
  }

  private static Situation situation(Snapshot view, FlowTypeTable types, FlowReport report) {
    var type = types.find(view, report.flow().type());
    var next =
        report.applied() == report.flow().seq()
            ? Optional.<OutboxEntry>empty()
            : OutboxTable.findStep(view, report.flow().id(), report.applied() + 1);
    return new Situation(
        report,
        type.map(FlowType::shape).orElse(FlowShape.STREAM),
        next.map(Situation.NextStep::of),
        next.filter(_ -> report.progress() == Progress.BLOCKED)
            .flatMap(OutboxEntry::intact)
            .flatMap(event -> type.flatMap(rules -> Violations.of(event, rules))),
        UnhandledTable.find(view, report.flow().id()));
  }

  private static FlowReport report(Snapshot view, Flow flow) {
    long accepted =
        OutboxTable.firstToSend(view, flow.id()).map(first -> first - 1).orElse(flow.seq());
    long ahead = AheadTable.applied(view, flow.id());
    var applied = FlowTable.applied(view, flow.id());
    long consumerSeq = Math.max(applied.seq(), ahead);
    return new FlowReport(
        flow,
        accepted,
        // What the consumer applied at a place of which it refused our step is not that step.
        Math.min(consumerSeq, accepted),
        ahead,
        applied.at(),
        QuarantineTable.findFirst(view, flow.id()),
        StallTable.find(view, flow.id()),
        DivergedTable.find(view, flow.id()),
        new FlowReport.Exceptions(
            VoidedTable.seqs(view, flow.id()),
            AcknowledgedTable.seqs(view, flow.id()),
            consumerSeq));
  }
}
