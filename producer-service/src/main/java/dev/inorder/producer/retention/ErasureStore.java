package dev.inorder.producer.retention;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Intervention;
import dev.inorder.event.Kind;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.kit.service.Loop;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.RedeliveryTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * Appends a flow's erasure event, and records it in the audit log.
 *
 * @param isRestored whether the producer may commit nothing
 */
public record ErasureStore(Database database, InstantSource clock, BooleanSupplier isRestored) {
  private static final String STORED =
      """
      SELECT count(*), coalesce(sum(bytes), 0) FROM (
        SELECT octet_length(body) AS bytes FROM outbox WHERE flow_id = ?1 AND seq < ?2
        UNION ALL SELECT octet_length(body) FROM typed_archive WHERE flow_id = ?1 AND seq < ?2
      ) AS stored\
      """;

  private static final String SIGN =
      "UPDATE erasure SET actor = ?, reason = ?, audited = 0 WHERE flow_id = ?";

  private static final String IS_ACKNOWLEDGED =
      """
      SELECT 1 FROM acknowledged WHERE flow_id = ?1 AND seq = ?2
      UNION ALL SELECT 1 FROM reader_decision WHERE flow_id = ?1 AND seq = ?2 AND act = 'acknowledge'\
      """;

  private static final String UNAUDITED =
      """
      SELECT flow_id, since, coalesce(actor, 'resume'), coalesce(reason, 'recovered after a restore') FROM erasure
      WHERE audited = 0 ORDER BY flow_id LIMIT 100\
      """;

  private static final String AUDITED = "UPDATE erasure SET audited = 1 WHERE flow_id = ?";

  private record Request(String flow, Instant at, Signature by) {}

  /**
   * Appends a flow's erasure, unless it has one or the request is a dry run. One that was
   * acknowledged as a conflict does not count, because a consumer has another event in its place.
   */
  public Outcome erase(FlowId flow, Intervention request) {
    var outcome = database.writeReadCommitted(tx -> erase(tx, flow, request));
    audit(database);
    return outcome instanceof Ordered(long seq, var events, var bytes, var appended)
        ? database.read(view ->
            view.one(
                STORED,
                row -> new Ordered(seq, row.integer(1), row.integer(2), appended),
                flow.value(),
                seq))
        : outcome;
  }

  /** Writes the audit entries of the erasures that were appended in SQL, or recovered. */
  static void audit(Database database) {
    while (database.peek(UNAUDITED, ignored -> true).isPresent()) {
      Loop.endStepIfClosed();
      database.write(ErasureStore::auditSome);
    }
  }

  private static int auditSome(Transaction tx) {
    var requests =
        tx.list(
            UNAUDITED,
            row ->
                new Request(
                    row.text(1),
                    row.time(2).orElseThrow(),
                    new Signature(row.text(3), row.text(4))));
    for (var request : requests) {
      tx.changeOne(AUDITED, request.flow);
      RedeliveryTable.addErasure(tx, new FlowId(request.flow), request.by, request.at);
    }
    return requests.size();
  }

  private Outcome erase(Transaction tx, FlowId id, Intervention request) {
    if (tx.dialect() == Dialect.POSTGRES) {
      FlowTable.lock(tx, List.of(id));
    }
    var flow = FlowTable.find(tx, id);
    if (flow.isEmpty()) {
      // The resume may bring the flow back.
      return isRestored.getAsBoolean() ? new Restored() : new NotFound();
    }
    if (flow.get().type().isEmpty()) {
      return new BuiltIn();
    }
    var known = ErasureTable.find(tx, id);
    if (known.isPresent() && !tx.exists(IS_ACKNOWLEDGED, id.value(), known.get().seq())) {
      return new Ordered(known.get().seq(), 0, 0, List.of());
    }
    if (isRestored.getAsBoolean()) {
      return new Restored();
    }
    if (request.isDryRun()) {
      return new Ordered(flow.get().seq() + 1, 0, 0, List.of());
    }
    var step = append(tx, flow.get(), request.by(), clock.instant());
    return new Ordered(step.event().seq(), 0, 0, List.of(step));
  }

  /** Appends an erasure to a flow that has a type. */
  public static AdvanceOutcome.Committed append(
      Transaction tx, Flow flow, Signature by, Instant now) {
    var event =
        new Event(
            new EventId(UUID.randomUUID().toString()),
            flow.id(),
            flow.seq() + 1,
            Kind.erasure(flow.type().orElseThrow()),
            1,
            Data.EMPTY);
    var step =
        new AdvanceOutcome.Committed(
            event,
            new Flow(
                flow.id(), event.seq(), FlowType.ERASED, History.START.then(event), flow.type()),
            Optional.empty());
    SqlFlows.append(tx, List.of(step), now);
    tx.changeOne(SIGN, by.actor(), by.reason(), flow.id().value());
    return step;
  }

  /** The result of a request, in the order of the checks. */
  public sealed interface Outcome {}

  public record NotFound() implements Outcome {}

  public record BuiltIn() implements Outcome {}

  public record Restored() implements Outcome {}

  /**
   * The flow has its erasure at a seq, or would have without the dry run.
   *
   * @param events those before it that are still stored, with the bytes of their bodies
   * @param appended what this request committed
   */
  public record Ordered(long seq, long events, long bytes, List<AdvanceOutcome> appended)
      implements Outcome {}
}
