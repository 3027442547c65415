package dev.inorder.producer.timeout;

import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.append.TimeoutRule;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.SqlClock;
import dev.inorder.producer.timeout.TimeoutScheduler.Timeouts;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The column {@code due_at} of the table {@code flow}. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public final class SqlTimeouts implements Timeouts {
  private static final String EARLIEST =
      "SELECT due_at FROM flow WHERE due_at IS NOT NULL ORDER BY due_at LIMIT 1";

  /** A schema with a property of that name matches too, which costs only some polls. */
  private static final String DEFINED =
      "SELECT 1 FROM flow_type WHERE definition LIKE '%{\"after\":{%' LIMIT 1";

  private static final String DUE_IN =
      """
      SELECT flow_id, seq, state, amount, history, type, due_at,
        (SELECT traceparent FROM %s WHERE flow_id = own.flow_id AND seq = own.seq) AS traceparent FROM %s AS own
      WHERE due_at <= ? AND (SELECT restored_at FROM epoch ORDER BY number DESC LIMIT 1) IS NULL
      ORDER BY due_at LIMIT (SELECT ?) %s\
      """;

  /** The lock decides a race with an append, and between replicas. */
  private static final Sql DUE =
      new Sql(
          DUE_IN.formatted("outbox", "flow", ""),
          DUE_IN.formatted("outbox_log", "flow_state", "FOR NO KEY UPDATE SKIP LOCKED"));

  private static final String RESTORED =
      "SELECT restored_at IS NOT NULL FROM epoch ORDER BY number DESC LIMIT 1";

  /** Whoever marks the epoch as restored waits for the lock, so no batch commits after that. */
  private static final Sql IS_RESTORED = new Sql(RESTORED, RESTORED + " FOR SHARE");

  private static final String CLEAR = "UPDATE flow SET due_at = NULL WHERE flow_id IN (?)";

  private static final String LAST_COMMIT =
      "SELECT committed_at FROM outbox ORDER BY position DESC LIMIT 1";

  private static final String END_OF_PART =
      "SELECT max(flow_id) FROM (SELECT flow_id FROM flow WHERE flow_id > ? ORDER BY flow_id LIMIT 1000) AS part";

  private static final String FUTURE =
      """
      SELECT flow_id, seq, state, amount, history, type, due_at FROM flow AS own
      WHERE flow_id > ?1 AND flow_id <= ?2 AND due_at + 0 > ?3
        AND (SELECT committed_at FROM outbox WHERE flow_id = own.flow_id AND seq = own.seq) > ?3\
      """;

  private static final String RESTART =
      "UPDATE flow SET due_at = ?1 WHERE flow_id = ?2 AND seq = ?3 AND due_at > ?1";

  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final InstantSource clock;

  public SqlTimeouts(Database database, InstantSource clock) {
    this.database = database;
    this.clock = clock;
  }

  @Override
  public Optional<Instant> earliest() {
    return database.peek(EARLIEST, row -> row.time(1).orElseThrow());
  }

  @Override
  public boolean areDefined() {
    return database.peek(DEFINED, ignored -> true).isPresent();
  }

  @Override
  public Batch fire(BooleanSupplier isHeld, int limit) {
    try {
      return database.writeReadCommitted(tx -> {
        // Once a statement has succeeded, the hooks of a reconnect have run.
        var now = SqlClock.now(tx, clock);
        if (isHeld.getAsBoolean()) {
          return Batch.NONE;
        }
        var due = tx.list(DUE.in(tx), Due::read, now.toEpochMilli(), limit);
        var fired = fire(tx, due, now);
        if (!fired.isEmpty() && tx.one(IS_RESTORED.in(tx), row -> row.flag(1))) {
          throw new RestoredMeanwhile();
        }
        return new Batch(due.size(), fired);
      });
    } catch (RestoredMeanwhile e) {
      return Batch.NONE;
    }
  }

  @Override
  public Optional<Instant> lastCommit() {
    return database.peek(LAST_COMMIT, row -> row.time(1)).flatMap(time -> time);
  }

  @Override
  public Optional<String> restartFuture(String after) {
    return database.writeReadCommitted(tx -> {
      var now = SqlClock.now(tx, clock);
      var last = tx.one(END_OF_PART, row -> row.optionalText(1), after);
      Map<Optional<String>, Optional<FlowType>> rules = new HashMap<>();
      for (var flow :
          tx.list(FUTURE, FlowTable::flow, after, last.orElse(after), now.toEpochMilli())) {
        rules
            .computeIfAbsent(flow.type(), name -> types.find(tx, name))
            .flatMap(flow::timeoutIn)
            .map(timeout -> now.plus(timeout.after()).toEpochMilli())
            .ifPresent(due -> tx.change(RESTART, due, flow.id().value(), flow.seq()));
      }
      return last;
    });
  }

  /** A flow, and the trace context of its last event. */
  private record Due(Flow flow, Optional<TraceParent> trace) {
    static Due read(Row row) {
      return new Due(
          FlowTable.flow(row), row.optionalText("traceparent").flatMap(TraceParent::parse));
    }
  }

  /** Rolls a batch back. */
  private static final class RestoredMeanwhile extends RuntimeException {}

  private List<Committed> fire(Transaction tx, List<Due> due, Instant now) {
    Map<Optional<String>, Optional<FlowType>> rules = new HashMap<>();
    List<Committed> fired = new ArrayList<>();
    List<String> removed = new ArrayList<>();
    for (var each : due) {
      var flow = each.flow();
      rules
          .computeIfAbsent(flow.type(), name -> types.find(tx, name))
          .flatMap(type -> new TimeoutRule(type).fire(flow, each.trace(), now))
          .ifPresentOrElse(fired::add, () -> removed.add(flow.id().value()));
    }
    if (!removed.isEmpty()) {
      tx.change(CLEAR, removed);
    }
    if (!fired.isEmpty()) {
      markUsed(tx, fired);
      SqlFlows.append(tx, fired, clock.instant());
    }
    return fired;
  }

  /** A kind's first event locks its type, which may have changed since it was read. */
  private void markUsed(Transaction tx, List<Committed> fired) {
    var locked = types.in(tx);
    for (var step : fired) {
      var event = step.event();
      var type = locked.of(event.kind()).orElseThrow();
      if (!type.validate(event.kind(), event.schema(), event.data()).faults().isEmpty()) {
        throw new IllegalStateException("flow type " + type.name() + " changed meanwhile");
      }
      locked.markUsed(event.kind());
    }
  }
}
