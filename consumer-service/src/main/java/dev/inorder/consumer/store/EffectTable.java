package dev.inorder.consumer.store;

import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.StepOutcome.Applied;
import dev.inorder.event.Damage;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The table {@code effect} has one row for each applied event, in the order in which they were
 * applied.
 */
public final class EffectTable {
  private static final Sql ADD =
      new Sql(
          """
          INSERT INTO effect (event_id, flow_id, seq, kind, held, at, moved_to)
          VALUES (?, ?, ?, ?, ?, ?, ?)\
          """,
          """
          WITH changed AS (
            INSERT INTO effect (event_id, flow_id, seq, kind, held, at, moved_to)
            SELECT * FROM unnest(
              ?1::text[], ?2::text[], ?3::bigint[], ?4::text[], ?5::bigint[], ?6::bigint[], ?7::text[])
            RETURNING 1
          )\
          """);
  private static final String LIST =
      """
      SELECT position, event_id, flow_id, seq, kind, held, at, voided_to FROM effect
      WHERE position > ? ORDER BY position LIMIT ?\
      """;

  /**
   * Within a flow positions rise with seq, so the page is a range of the index by seq. {@code + 0}
   * keeps the planner from scanning the primary key instead.
   */
  private static final String LIST_OF_FLOW =
      """
      SELECT position, event_id, flow_id, seq, kind, held, at, voided_to FROM effect
      WHERE flow_id = ?1 AND position + 0 > ?2
      AND seq > coalesce((SELECT CASE WHEN flow_id = ?1 THEN seq END FROM effect WHERE position = ?2), 0)
      ORDER BY seq LIMIT (SELECT ?3)\
      """;

  private static final String LIST_BY_SEQ =
      """
      SELECT position, event_id, flow_id, seq, kind, held, at, voided_to FROM effect
      WHERE flow_id = ?1 AND seq > ?2 ORDER BY seq LIMIT (SELECT ?3)\
      """;

  private static final String POSITION_AT =
      "SELECT position FROM effect WHERE coalesce(at, 0) <= ? ORDER BY position DESC LIMIT 1";

  private static final String MARK_VOIDED =
      "UPDATE effect SET voided_to = ? WHERE flow_id = ? AND seq = ?";

  private static final String KINDS = "SELECT kind FROM effect WHERE flow_id = ? ORDER BY seq";

  private EffectTable() {}

  public static void add(Transaction tx, List<Applied> steps, Instant now) {
    tx.changeOneEach(ADD, steps.stream().map(step -> row(step, now)).toList());
    for (var step : steps) {
      var effect = step.effect();
      effect
          .voidedTo()
          .ifPresent(
              state -> tx.changeOne(MARK_VOIDED, state, effect.flowId().value(), effect.seq()));
    }
  }

  public static List<Kind> kinds(Snapshot view, FlowId flow) {
    return view.list(KINDS, row -> new Kind(row.text(1)), flow.value());
  }

  /** The position of the last effect that is not newer than a time, or 0. */
  public static long positionAt(Snapshot view, long millis) {
    return view.find(POSITION_AT, row -> row.integer(1), millis).orElse(0L);
  }

  private static List<?> row(Applied step, Instant now) {
    var effect = step.effect();
    return List.of(
        effect.eventId().value(),
        effect.flowId().value(),
        effect.seq(),
        effect.kind().value(),
        effect.held(),
        now.toEpochMilli(),
        step.movedTo());
  }

  public static List<Effect> listBySeq(Snapshot view, FlowId flow, long afterSeq, int limit) {
    return view.list(LIST_BY_SEQ, EffectTable::effect, flow.value(), afterSeq, limit);
  }

  public static List<Effect> list(Snapshot view, Optional<FlowId> flow, long after, int limit) {
    return flow.isPresent()
        ? view.list(LIST_OF_FLOW, EffectTable::effect, flow.get().value(), after, limit)
        : view.list(LIST, EffectTable::effect, after, limit);
  }

  private static Effect effect(Row row) {
    return new Effect(
        row.integer("position"),
        new EventId(row.text("event_id")),
        new FlowId(row.text("flow_id")),
        row.integer("seq"),
        Kind.parse(row.text("kind")).orElseGet(() -> new Kind(Damage.DAMAGED.word())),
        row.integer("held"),
        row.time("at"),
        row.optionalText("voided_to"));
  }
}
