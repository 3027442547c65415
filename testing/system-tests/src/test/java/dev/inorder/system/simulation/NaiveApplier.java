package dev.inorder.system.simulation;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.event.Scalar;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import java.util.Optional;

/**
 * Applies whatever event a query finds next, unless its schema or its amount forbid it.
 *
 * @param next finds the body of the next event of a flow
 */
record NaiveApplier(Database consumer, String next) implements Applier {
  static final String WHATEVER_IS_BEYOND =
      """
      SELECT body FROM inbox WHERE flow_id = ? AND state <> 'applied'
        AND seq > (SELECT coalesce(max(last_seq), 0) FROM projection p WHERE p.flow_id = inbox.flow_id)
      ORDER BY seq LIMIT 1\
      """;
  static final String WHATEVER_CAME_FIRST =
      """
      SELECT body FROM inbox WHERE flow_id = ? AND state <> 'applied' ORDER BY position LIMIT 1\
      """;

  @Override
  public ApplyRun apply(FlowId flow, int most) {
    return consumer.write(tx -> {
      int steps = 0;
      var event = find(tx, flow);
      while (event.filter(found -> isAllowed(tx, found)).isPresent()) {
        move(tx, event.get());
        addEffect(tx, event.get());
        markApplied(tx, event.get());
        steps++;
        event = find(tx, flow);
      }
      var stop = event.map(NaiveApplier::blocked).orElseGet(StepOutcome.Idle::new);
      return new ApplyRun(steps, stop);
    });
  }

  private static boolean isAllowed(Transaction tx, Event event) {
    return tx.find(
            """
            SELECT 1 FROM schema_support WHERE schema = ? AND supported = 1
              AND NOT EXISTS (SELECT 1 FROM projection WHERE flow_id = ? AND amount <> ?)\
            """,
            row -> row.flag(1),
            event.schema(),
            event.flowId().value(),
            amount(event))
        .isPresent();
  }

  private static ApplyRun.Stop blocked(Event event) {
    return new StepOutcome.Blocked(event.eventId(), event.seq(), BlockReason.INVALID_TRANSITION);
  }

  private Optional<Event> find(Transaction tx, FlowId flow) {
    return tx.find(next, row -> row.text(1), flow.value()).map(EventReader::readStored);
  }

  static void move(Transaction tx, Event event) {
    tx.change(
        """
        INSERT OR REPLACE INTO projection (flow_id, last_seq, state, held, amount)
        VALUES (?, ?, ?, ?, ?)\
        """,
        event.flowId().value(),
        event.seq(),
        event.kind().value(),
        held(event),
        amount(event));
  }

  static void addEffect(Transaction tx, Event event) {
    tx.change(
        "INSERT INTO effect (event_id, flow_id, seq, kind, held) VALUES (?, ?, ?, ?, ?)",
        event.eventId().value(),
        event.flowId().value(),
        event.seq(),
        event.kind().value(),
        held(event));
  }

  static void markApplied(Transaction tx, Event event) {
    tx.change(
        "UPDATE inbox SET state = 'applied', reason = NULL WHERE event_id = ?",
        event.eventId().value());
  }

  private static long held(Event event) {
    return event.kind().value().equals("released") ? 0 : amount(event);
  }

  private static long amount(Event event) {
    return event.payload().members().values().stream()
        .map(value -> ((Scalar.Whole) value).value())
        .findFirst()
        .orElseThrow();
  }
}
