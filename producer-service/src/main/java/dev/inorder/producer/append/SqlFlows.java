package dev.inorder.producer.append;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Flow.Filter;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.Situation;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.SqlFlowReports;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The flows in the producer's database. */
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
  public Optional<Situation> situation(FlowId flow) {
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
}
