package dev.inorder.check;

import dev.inorder.check.rows.Ledger.BaseRow;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.types.FlowType;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a flow stands by its events so far.
 *
 * @param seq how many there were
 * @param type as {@link dev.inorder.event.Kind#type}
 */
record Fold(long seq, Standing standing, History history, Optional<String> type) {
  /** Where a flow's stored events begin. */
  static Fold start(Optional<BaseRow> base) {
    return base.map(row -> new Fold(row.place().seq(), row.standing(), row.history(), row.type()))
        .orElseGet(() -> new Fold(0, FlowType.START, History.START, Optional.empty()));
  }

  /** A base event stands in for all events up to its seq, so those may be missing. */
  Optional<Fold> jump(Base base) {
    return Optional.of(new Fold(base.seq(), base.standing(), base.history(), base.type()))
        .filter(ignored -> base.seq() > seq);
  }

  /**
   * The history that the flow's row must have. A row without one is older than histories, and a
   * base without one leaves nothing to compare with.
   */
  Optional<String> expectedHistory(Optional<String> stored) {
    return stored.map(own -> history.digest().orElse(own));
  }

  /** Where the flow stands after one more event; nothing where that does not follow. */
  Optional<Fold> after(Event event, StoredTypes types) {
    if (event.kind().isErasure()) {
      // A consumer applies it even without the type's definition.
      // Its own erasure may be a flow's first event.
      return new Fold(seq, standing, history, seq == 0 ? event.kind().type() : type)
          .after(event, FlowType.UNREGISTERED, 0);
    }
    return types
        .of(event.kind())
        .flatMap(rules ->
            rules.validateCommitted(event.kind(), event.schema(), event.data())
                    instanceof FlowType.Validation.Valid(long amount)
                ? after(event, rules, amount)
                : Optional.empty());
  }

  /** The same at the producer, where SQL may have appended a payload that violates its schema. */
  Optional<Fold> afterCommit(Event event, StoredTypes types) {
    return types
        .of(event.kind())
        .flatMap(rules -> rules.needsValidPayload() ? after(event, types) : after(event, rules, 0));
  }

  private Optional<Fold> after(Event event, FlowType rules, long amount) {
    return rules
        .step(type, standing, event, amount)
        .filter(ignored -> event.seq() == seq + 1)
        .map(next -> new Fold(seq + 1, next, history.then(event), event.kind().type()));
  }

  /** The same for a voided event. The type may have grown since, so its transition is optional. */
  Optional<Fold> afterVoid(Event event, String state, StoredTypes types) {
    var rules = types.of(event.kind()).orElse(FlowType.UNREGISTERED);
    var from = seq == 0 ? rules.shape().start() : standing;
    return Stream.of(rules.skip(from, event.kind()), from)
        .filter(next -> next.state().equals(state) || FlowType.UNKNOWN_STATE.state().equals(state))
        .findFirst()
        .filter(ignored -> event.seq() == seq + 1)
        .map(next ->
            new Fold(seq + 1, next, history.then(event), seq == 0 ? event.kind().type() : type));
  }
}
