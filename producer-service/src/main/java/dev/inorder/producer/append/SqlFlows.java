package dev.inorder.producer.append;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Flow.Filter;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.SqlFlowReports;
import dev.inorder.storage.Database;
import dev.inorder.storage.GroupCommit;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Commits a flow's new state and its event in one transaction, and reads flows. {@link Flow#decide}
 * makes the decision.
 */
public record SqlFlows(Database database, Flows.Writer writer, FlowTypeTable types)
    implements Flows {

  /** SQLite's writer groups commits itself, and its lookups are too cheap to prefetch. */
  public static SqlFlows onSqlite(Database database, InstantSource clock) {
    var types = new FlowTypeTable();
    Writer writer =
        (requests, room) ->
            database.write(tx -> {
              var ledger = new SqlAdvanceBatch(tx, types.in(tx), clock);
              var outcomes = ledger.decide(requests, room);
              ledger.write();
              return outcomes;
            });
    return new SqlFlows(database, writer, new FlowTypeTable());
  }

  public static SqlFlows onPostgres(Database database, InstantSource clock) {
    return new SqlFlows(
        database, new SqlGroupedAdvances(database, clock)::commit, new FlowTypeTable());
  }

  @Override
  public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
    return writer.advance(requests, room);
  }

  @Override
  public Optional<FlowReport> find(FlowId flow) {
    return database.read(view -> SqlFlowReports.find(view, types, flow));
  }

  @Override
  public Optional<FlowSituation> situation(FlowId flow) {
    return database.read(view -> SqlFlowReports.situation(view, types, flow));
  }

  @Override
  public List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit) {
    var behind = after.map(FlowId::value).orElse("");
    return database.read(view ->
        FlowTable.list(view, filter, behind, limit).stream()
            .map(flow -> SqlFlowReports.report(view, types, flow))
            .toList());
  }

  /** Moves the flows and appends their events to the outbox. */
  public static void append(Transaction tx, List<AdvanceOutcome.Committed> steps, Instant now) {
    FlowTable.move(tx, steps);
    OutboxTable.append(tx, steps, now);
    steps.stream()
        .map(AdvanceOutcome.Committed::event)
        .filter(event -> event.kind().isErasure())
        .forEach(event -> ErasureTable.begin(tx, event, now));
  }

  /** Commits advances on PostgreSQL, where concurrent requests share a transaction. */
  static final class SqlGroupedAdvances {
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

    SqlGroupedAdvances(Database database, InstantSource clock) {
      this.database = database;
      this.clock = clock;
    }

    private record Request(List<Advance> advances, int room) {}

    /** A batch is a group already. */
    List<AdvanceOutcome> commit(List<Advance> requests, int room) {
      var request = new Request(requests, room);
      return requests.size() == 1 ? group.commit(request) : group.commitAlone(request);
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
      var ledger = new SqlAdvanceBatch(tx, types.in(tx), clock);
      ledger.prefetch(events(requests));
      List<List<AdvanceOutcome>> outcomes = new ArrayList<>(requests.size());
      for (var request : requests) {
        outcomes.add(ledger.decide(request.advances, request.room));
      }
      ledger.write();
      return outcomes;
    }
  }
}
