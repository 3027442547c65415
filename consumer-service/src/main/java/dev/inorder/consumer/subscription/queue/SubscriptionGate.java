package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Miss;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Decides what becomes of the events that a subscription moves past: each is queued, unwanted,
 * skipped or missed (decision 0048).
 */
final class SubscriptionGate {
  private SubscriptionGate() {}

  /** What a source has at an effect position. */
  sealed interface Passing {
    long position();
  }

  /** An event that is stored. */
  record AppliedEvent(long position, String flow, long seq, String kind) implements Passing {}

  /** An event that an operator has voided, or that precedes the start of an upstream from now. */
  record Withheld(long position, boolean isVoided) implements Passing {}

  /**
   * Events that are not stored, so that only their flow's type is known.
   *
   * @param erasedAt when the flow was erased, if that is known
   */
  record Gone(long position, Optional<String> type, Miss range, Optional<Instant> erasedAt)
      implements Passing {}

  /** The reason why the subscription may move on. */
  sealed interface Verdict {}

  record Queued(AppliedEvent event) implements Verdict {}

  record Missed(Miss miss) implements Verdict {}

  /** The reasons that need no record. */
  enum Excused implements Verdict {
    UNWANTED,
    SKIPPED,
    ALREADY_ACCOUNTED
  }

  /**
   * Decides on what the subscription meets for the first time.
   *
   * @param createdAt when the subscription was created
   */
  static Verdict decide(Passing passing, List<String> kinds, Instant createdAt) {
    return switch (passing) {
      case AppliedEvent event ->
          KindPatterns.covers(kinds, event.kind) ? new Queued(event) : Excused.UNWANTED;
      case Withheld withheld -> withheld.isVoided ? Excused.SKIPPED : Excused.UNWANTED;
      case Gone gone ->
          possibleKinds(gone, kinds).isEmpty()
                  || gone.erasedAt.filter(createdAt::isAfter).isPresent()
              ? Excused.UNWANTED
              : new Missed(gone.range);
    };
  }

  /**
   * Decides again on what the subscription passed while a kind was absent.
   *
   * @param deleted the kinds that the events which were deleted here can have had
   * @param had the kinds whose events at that position need no record
   * @param metWith the kinds with which it has moved past a position
   */
  static Verdict reconsider(
      Passing passing,
      String absent,
      List<String> deleted,
      List<String> had,
      LongFunction<List<String>> metWith,
      Instant createdAt) {
    var verdict = decide(passing, List.of(absent), createdAt);
    if (verdict instanceof Queued(var event)) {
      return KindPatterns.covers(had, event.kind)
          ? Excused.ALREADY_ACCOUNTED
          : new Missed(new Miss(Miss.Cause.KIND_ABSENT, event.flow, event.seq, event.seq));
    }
    return passing instanceof Gone gone && isAccounted(gone, absent, deleted, had, metWith)
        ? Excused.ALREADY_ACCOUNTED
        : verdict;
  }

  /**
   * Whether the subscription has already dealt with these events. If they were deleted here, it has
   * had those of the kinds that it had. If they never arrived, any kind of their type has made the
   * whole range a miss. A base that was deleted here stood for such events, and may have been at
   * any position from the first.
   */
  private static boolean isAccounted(
      Gone gone,
      String absent,
      List<String> deleted,
      List<String> had,
      LongFunction<List<String>> metWith) {
    if (gone.range.cause() != Miss.Cause.DELETED_AT_CONSUMER) {
      return !possibleKinds(gone, metWith.apply(gone.position)).isEmpty();
    }
    var wanted = KindPatterns.intersection(deleted, possibleKinds(gone, List.of(absent)));
    var base = gone.type.map(type -> type + ".").orElse("") + "@base";
    return KindPatterns.coversAll(had, wanted)
        && (!deleted.contains(base) || !possibleKinds(gone, metWith.apply(1)).isEmpty());
  }

  private static List<String> possibleKinds(Gone gone, List<String> kinds) {
    return KindPatterns.intersection(kinds, KindPatterns.ofType(gone.type));
  }
}
