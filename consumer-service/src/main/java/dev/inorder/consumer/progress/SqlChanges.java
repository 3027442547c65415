package dev.inorder.consumer.progress;

import static java.util.Comparator.comparingLong;

import dev.inorder.consumer.continuity.MarkTable;
import dev.inorder.consumer.continuity.SqlProgressPositions;
import dev.inorder.consumer.continuity.SqlProgressPositions.Position;
import dev.inorder.consumer.model.ChangePage;
import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What changed in the consumer's database, by the positions of its effects and stalls.
 *
 * <p>Positions are in commit order: SQLite has one writer, and on PostgreSQL they are assigned
 * under a lock. So whoever sees a position sees every one before it.
 */
public record SqlChanges(SqlProgressPositions positions) {
  /** An effect, or the last deleted one of a flow. */
  private record Passed(long position, FlowSeq step, String fingerprint) {}

  ChangePage read(Snapshot view, String after, int limit) {
    var known = positions.parse(view, after);
    var from = known.orElse(Position.START);
    var effects = applied(view, from.effect(), limit);
    var stalls = StallTable.list(view, from.stall(), limit);
    var next =
        new Position(
            effects.isEmpty() ? from.effect() : effects.getLast().position(),
            effects.isEmpty() ? from.fingerprint() : effects.getLast().fingerprint(),
            stalls.isEmpty() ? from.stall() : stalls.getLast().position());
    boolean isFromStart = known.isEmpty() && !after.isEmpty();
    boolean hasMore = effects.size() == limit || stalls.size() == limit;
    return new ChangePage(
        ProjectionTable.applied(view, effects.stream().map(Passed::step).toList()),
        stalls,
        positions.text(next),
        hasMore,
        MarkTable.latest(view),
        isFromStart,
        List.of());
  }

  /** The newest effect is never deleted, so any deleted one leaves a hole before a later one. */
  private static List<Passed> applied(Snapshot view, long after, int limit) {
    var effects =
        EffectTable.list(view, Optional.empty(), after, limit).stream()
            .map(effect ->
                new Passed(
                    effect.position(),
                    new FlowSeq(effect.flowId(), effect.seq()),
                    SqlProgressPositions.fingerprint(effect.eventId().value())))
            .toList();
    if (effects.isEmpty() || effects.getLast().position == after + effects.size()) {
      return effects;
    }
    var bases =
        BaseTable.between(view, after, effects.getLast().position, limit).stream()
            .map(base ->
                new Passed(
                    base.position(),
                    new FlowSeq(base.flow(), base.seq()),
                    SqlProgressPositions.NO_EVENT));
    return Stream.concat(effects.stream(), bases)
        .sorted(comparingLong(Passed::position))
        .limit(limit)
        .toList();
  }
}
