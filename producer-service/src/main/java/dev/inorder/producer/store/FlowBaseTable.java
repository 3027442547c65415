package dev.inorder.producer.store;

import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.flowtypes.retention.Cut;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code flow_base} holds each flow's state after its last deleted event. */
public final class FlowBaseTable {
  private static final String SELECT =
      """
      SELECT flow_id, seq, state, position, number,
        (SELECT type FROM flow WHERE flow_id = base.flow_id) AS type,
        (SELECT amount FROM flow WHERE flow_id = base.flow_id) AS amount,
        coalesce(history, (SELECT history FROM flow WHERE flow_id = base.flow_id AND seq = base.seq)) AS history,
        (SELECT seq FROM erasure WHERE flow_id = base.flow_id) AS erasure_seq
      FROM flow_base AS base\
      """;

  private static final String FIND_ALL = SELECT + " WHERE flow_id IN (?)";

  private static final String IN_FEED =
      SELECT + " WHERE number > ? AND number <= ? ORDER BY number LIMIT (SELECT ?)";

  private static final Sql PUT =
      new Sql(
          """
          INSERT INTO flow_base (flow_id, seq, position, number, state, history) VALUES (?, ?, ?, ?, ?, ?)
          ON CONFLICT (flow_id) DO UPDATE SET seq = excluded.seq, position = excluded.position, number = excluded.number,
            state = excluded.state, history = excluded.history
          WHERE flow_base.seq < excluded.seq\
          """,
          """
          INSERT INTO flow_base (flow_id, seq, position, number, state, history, is_applied)
          SELECT id, seq, position, number, state, history, coalesce((SELECT applied FROM flow_applied WHERE flow_id = id) = seq, false)
          FROM unnest(?1::text[], ?2::bigint[], ?3::bigint[], ?4::bigint[], ?5::text[], ?6::text[])
            AS cut (id, seq, position, number, state, history)
          ON CONFLICT (flow_id) DO UPDATE SET seq = excluded.seq, position = excluded.position, number = excluded.number,
            state = excluded.state, history = excluded.history, is_applied = excluded.is_applied
          WHERE flow_base.seq < excluded.seq\
          """);

  private static final String DROP_APPLIED =
      """
      DELETE FROM flow_applied WHERE flow_id = ANY (?1::text[])
        AND applied = (SELECT seq FROM flow_base WHERE flow_id = flow_applied.flow_id AND is_applied)\
      """;

  private static final String FORGET_APPLIED =
      "UPDATE flow_base SET is_applied = false WHERE is_applied";

  private static final String NEXT_ROW =
      """
      SELECT min(seq) FROM (
        SELECT min(seq) AS seq FROM outbox WHERE flow_id = ?1 AND seq >= ?2
        UNION ALL SELECT min(seq) FROM typed_archive WHERE flow_id = ?1 AND seq >= ?2
        UNION ALL SELECT min(seq) FROM builtin_archived WHERE flow_id = ?1 AND seq >= ?2
      ) AS stored\
      """;

  /** Without a commit time, so that a cursor on the deleted event does not take it for another. */
  private static final String BRING_BACK =
      "INSERT INTO outbox (position, event_id, flow_id, seq, body, accepted, history) VALUES (?, ?, ?, ?, ?, 1, ?)";

  private FlowBaseTable() {}

  /** A base, with the position and the feed's number of the last event that it stands for. */
  public record NumberedBase(Base base, long position, long number) {}

  public static Optional<NumberedBase> find(Snapshot view, FlowId flow) {
    return findAll(view, List.of(flow)).values().stream().findFirst();
  }

  public static Map<FlowId, NumberedBase> findAll(Snapshot view, List<FlowId> flows) {
    return view.map(
        FIND_ALL,
        row -> new FlowId(row.text("flow_id")),
        FlowBaseTable::stored,
        flows.stream().map(FlowId::value).toList());
  }

  /** The first bases after one number of the feed and up to another. */
  public static List<NumberedBase> inFeed(Snapshot view, long after, long last, int limit) {
    return view.list(IN_FEED, FlowBaseTable::stored, after, last, limit);
  }

  /**
   * The seq of the base that stands for an event, if that is deleted. A base that {@code resume}
   * recovered is a row of the outbox.
   */
  public static Optional<Long> covering(Snapshot view, FlowId flow, long seq) {
    return find(view, flow)
        .map(NumberedBase::base)
        .filter(base -> base.seq() >= seq)
        .or(() ->
            OutboxTable.findStep(
                    view, flow, view.one(NEXT_ROW, row -> row.integer(1), flow.value(), seq))
                .flatMap(OutboxEntry::base))
        .map(Base::seq);
  }

  /**
   * Puts a flow's base into the outbox as an accepted event, if it is at this seq and not there.
   */
  public static void bringBack(Transaction tx, FlowId flow, long seq) {
    find(tx, flow)
        .filter(stored -> stored.base.seq() == seq && OutboxTable.findStep(tx, flow, seq).isEmpty())
        .ifPresent(stored -> {
          var event = stored.base.event();
          tx.change(
              BRING_BACK,
              stored.position,
              event.eventId().value(),
              flow.value(),
              seq,
              event.body(),
              stored.base.history().digest());
        });
  }

  /** Takes back what the relay's consumer has applied, where only a base says so. */
  public static void forgetApplied(Transaction tx) {
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.change(FORGET_APPLIED);
    }
  }

  public static void put(Transaction tx, List<Cut> cuts) {
    tx.changeEach(PUT, cuts.stream().map(FlowBaseTable::row).toList());
    if (tx.dialect() == Dialect.POSTGRES) {
      tx.deferAll(
          DROP_APPLIED,
          cuts.stream()
              .filter(Cut::isFinished)
              .map(cut -> List.of(cut.base().flowId().value()))
              .toList());
    }
  }

  private static List<?> row(Cut cut) {
    var base = cut.base();
    return List.of(
        base.flowId().value(),
        base.seq(),
        cut.last().position(),
        base.type().isPresent() ? cut.last().number() : 0L,
        base.standing().state(),
        cut.storedHistory());
  }

  private static NumberedBase stored(Row row) {
    boolean isErased = row.integer("erasure_seq") > 0;
    var history = History.of(row.optionalText("history").filter(ignored -> !isErased));
    return new NumberedBase(
        new Base(
            new FlowId(row.text("flow_id")),
            row.optionalText("type"),
            row.integer("seq"),
            new Standing(row.text("state"), row.integer("amount")),
            history,
            isErased),
        row.integer("position"),
        row.integer("number"));
  }
}
