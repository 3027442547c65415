package dev.inorder.consumer.progress;

import static java.util.Comparator.comparingLong;

import dev.inorder.consumer.continuity.MarkTable;
import dev.inorder.consumer.continuity.SqlProgressPositions;
import dev.inorder.consumer.continuity.SqlProgressPositions.Position;
import dev.inorder.consumer.model.ChangePage;
import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.storage.Snapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What changed in the consumer's database, by the positions of its effects and stalls. Voids and
 * evictions have a cursor of their own, which follows the other after an underscore.
 *
 * <p>Positions are in commit order: SQLite has one writer, and on PostgreSQL they are assigned
 * under a lock. So whoever sees a position sees every one before it.
 */
public record SqlChanges(SqlProgressPositions positions) implements ChangeFeed.Changes {
  /** Per page. A reason can take 6 kB in JSON, and the producer accepts 2 MiB. */
  private static final int INTERVENTION_LIMIT = 20;

  private static final Pattern CURSOR = Pattern.compile("(.*)_((\\d{1,18})-\\d+)");

  /** An effect, or the last deleted one of a flow. */
  private record Passed(long position, FlowSeq step, String fingerprint) {}

  @Override
  public ChangePage read(String after, int limit) {
    return positions
        .database()
        .poll(view -> read(view, after, limit), page -> !page.next().equals(after));
  }

  /** One snapshot has both, so no voided step is reported as applied before its void is. */
  private ChangePage read(Snapshot view, String after, int limit) {
    var cursor = CURSOR.matcher(after);
    boolean hasOwn = cursor.matches();
    var stepsAfter = hasOwn ? cursor.group(1) : after;
    var page = steps(view, stepsAfter, limit);
    var last = hasOwn && !page.isFromStart() ? "_" + cursor.group(2) : "";
    var found = interventions(view, last, last.isEmpty() ? 0 : Long.parseLong(cursor.group(3)));
    var next = found.isEmpty() ? last : cursorOf(found.getLast().act());
    return found.size() < INTERVENTION_LIMIT
        ? new ChangePage(
            page.applied(),
            page.stalls(),
            page.next() + next,
            page.hasMore(),
            page.latest(),
            page.isFromStart(),
            found)
        : new ChangePage(
            new LinkedHashMap<>(),
            List.of(),
            (page.isFromStart() ? "" : stepsAfter) + next,
            true,
            page.latest(),
            page.isFromStart(),
            found);
  }

  /** Starts over if a restore has removed the action that the cursor names. */
  private static List<ChangePage.Intervened> interventions(
      Snapshot view, String cursor, long position) {
    boolean isKnown =
        position > 0
            && OperatorActionTable.onEvents(view, position, 1).stream()
                .anyMatch(act -> cursorOf(act).equals(cursor));
    return OperatorActionTable.onEvents(view, isKnown ? position + 1 : 0, INTERVENTION_LIMIT)
        .stream()
        .map(act ->
            new ChangePage.Intervened(
                act, StallTable.find(view, act.flow().orElseThrow()).isPresent()))
        .toList();
  }

  private static String cursorOf(OperatorAction act) {
    return "_" + act.position() + "-" + act.at().toEpochMilli();
  }

  private ChangePage steps(Snapshot view, String after, int limit) {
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
