package dev.inorder.consumer.model;

import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Events and flows, counted: events exactly, flows up to {@link #COUNTED_UP_TO}.
 *
 * @param oldest when the first of the events came that are not archived
 * @param oldestToApply when the oldest of the accepted events came that are not applied; where more
 *     than {@link #COUNTED_UP_TO} are not, one of them may be older
 * @param oldestGap since when a flow has waited for a step that is not here
 * @param blocked flows whose next step cannot be applied, by the reason
 */
public record InboxTotals(
    long accepted,
    long applied,
    Optional<Instant> oldest,
    Optional<Instant> oldestToApply,
    long gapFlows,
    Optional<Instant> oldestGap,
    Map<Word, Long> blocked) {
  /** Counting stops here, so that it stays quick. */
  public static final int COUNTED_UP_TO = 10_000;

  /** These and others together. */
  public InboxTotals plus(InboxTotals others) {
    var blockedFlows = new HashMap<>(blocked);
    others.blocked.forEach((reason, flows) -> blockedFlows.merge(reason, flows, Long::sum));
    return new InboxTotals(
        accepted + others.accepted,
        applied + others.applied,
        earlier(oldest, others.oldest),
        earlier(oldestToApply, others.oldestToApply),
        gapFlows + others.gapFlows,
        earlier(oldestGap, others.oldestGap),
        blockedFlows);
  }

  private static Optional<Instant> earlier(Optional<Instant> one, Optional<Instant> other) {
    return Stream.of(one, other).flatMap(Optional::stream).min(Comparator.naturalOrder());
  }

  public long toApply() {
    return accepted - applied;
  }

  public long blockedFlows() {
    return blocked.values().stream().mapToLong(Long::longValue).sum();
  }
}
