package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.queue.ReplayTable.Job;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Finds and counts the events of a replay, backwards by flow and seq.
 *
 * @param read the position up to which the subscription has read the effects. Later ones reach it
 *     anyway.
 */
record SqlReplayEvents(Snapshot view, long id, long read) {
  /**
   * An effect that cannot be replayed has an empty kind. Of a flow that is being erased, only the
   * erasure can be.
   */
  private static final String CANDIDATES =
      """
      SELECT position, flow_id, seq, CASE WHEN position <= ?2 AND %s
        AND seq >= coalesce((SELECT seq FROM erasure WHERE flow_id = effect.flow_id), 0) THEN kind ELSE '' END,
        (SELECT seq FROM subscription_cursor WHERE subscription = ?1 AND flow_id = effect.flow_id ORDER BY seq DESC LIMIT 1) AS handled
      FROM (%%s LIMIT (SELECT ?6)) AS effect ORDER BY flow_id DESC, seq DESC\
      """
          .formatted(SubscriptionFeedTable.IS_HANDED_ON);

  private static final String ALL =
      CANDIDATES.formatted(
          "SELECT * FROM effect WHERE flow_id >= ?3 AND (flow_id, seq) <= (?4, ?5) ORDER BY flow_id DESC, seq DESC");

  private static final String MISSED =
      CANDIDATES.formatted(
          """
          SELECT effect.* FROM subscription_miss AS miss CROSS JOIN effect
          WHERE subscription = ?1 AND cause IN ('kind_absent', 'stray_response') AND miss.flow_id >= ?3 AND (miss.flow_id, last_seq) <= (?4, ?5)
            AND position = (SELECT position FROM effect WHERE flow_id = miss.flow_id AND seq = miss.last_seq)
          ORDER BY miss.flow_id DESC, last_seq DESC\
          """);

  private static final int COUNTED_AT_ONCE = 10_000;

  private static final String DELETED =
      """
      SELECT type, count(*), CAST(sum(base_seq) AS bigint) FROM (
        SELECT type, base_seq FROM projection WHERE flow_id BETWEEN ? AND ? AND base_position IS NOT NULL LIMIT (SELECT ?)
      ) AS flow GROUP BY type\
      """;

  /** This count delays a change of the kinds, so it has a low limit. */
  private static final int LATEST_COUNTED = 100_000;

  private static final String LATEST =
      """
      SELECT kind, count(*) FROM (
        SELECT kind, flow_id, seq, voided_to FROM effect WHERE position <= ? ORDER BY position DESC LIMIT (SELECT ?)
      ) AS effect WHERE %s GROUP BY kind\
      """
          .formatted(SubscriptionFeedTable.IS_HANDED_ON);

  private static final String FIRST_POSITION = "SELECT min(position) FROM effect";
  private static final String LAST_FLOW = "SELECT coalesce(max(flow_id), '') FROM projection";

  private record Candidate(AppliedEvent event, long handledSeq) {}

  private record DeletedCount(Optional<String> type, long flows, long events) {}

  Job start(Replay replay, long events) {
    return new Job(
        replay,
        replay.flow().map(FlowId::value).orElseGet(() -> view.one(LAST_FLOW, row -> row.text(1))),
        Long.MAX_VALUE,
        events);
  }

  /** Counts the events of some kinds among the latest effects. */
  long countLatest(Predicate<String> kinds) {
    return sum(
        view.list(
            LATEST, row -> kinds.test(row.text(1)) ? row.integer(2) : 0L, read, LATEST_COUNTED),
        Long::longValue);
  }

  /** The next effects, whatever their kinds. */
  List<AppliedEvent> next(Job job, int limit) {
    return candidates(job, limit).stream().map(Candidate::event).toList();
  }

  /** An upper bound for the events of any replay. */
  long stored() {
    return read + 1 - view.one(FIRST_POSITION, row -> row.integer(1));
  }

  Replay.Plan plan(Replay replay, long deadline) {
    var job = start(replay, 0);
    var plan =
        replay.isOnlyMissed()
            ? notStored(MissTable.count(view, id, replay.flow()), true)
            : deleted(job);
    for (int counted = COUNTED_AT_ONCE; ; counted += COUNTED_AT_ONCE) {
      var page = candidates(job, COUNTED_AT_ONCE + 1);
      plan =
          page.stream()
              .limit(COUNTED_AT_ONCE)
              .map(each -> share(replay, each))
              .reduce(plan, Replay.Plan::plus);
      boolean isComplete = page.size() <= COUNTED_AT_ONCE;
      if (isComplete || counted >= Backlog.COUNTED_UP_TO || System.nanoTime() - deadline > 0) {
        return plan.plus(notStored(0, isComplete));
      }
      job = new Job(replay, page.getLast().event.flow(), page.getLast().event.seq(), 0);
    }
  }

  static boolean isWanted(Replay replay, String kind) {
    return !kind.isEmpty() && KindPatterns.covers(replay.kinds(), kind);
  }

  /** What one effect adds to a plan. Every miss counts as deleted until its event is found. */
  private static Replay.Plan share(Replay replay, Candidate candidate) {
    var event = candidate.event;
    if (event.kind().endsWith("@base")) {
      return notStored(hasType(replay, new Kind(event.kind()).type()) ? event.seq() : 0, true);
    }
    int events = isWanted(replay, event.kind()) ? 1 : 0;
    return new Replay.Plan(
        events,
        event.seq() < candidate.handledSeq ? events : 0,
        replay.isOnlyMissed() && !event.kind().isEmpty() ? -1 : 0,
        true);
  }

  /** Counts what this consumer has deleted. */
  private Replay.Plan deleted(Job job) {
    var counts =
        view.list(
            DELETED,
            row -> new DeletedCount(row.optionalText(1), row.integer(2), row.integer(3)),
            firstFlow(job),
            job.flow(),
            Backlog.COUNTED_UP_TO + 1);
    return notStored(
        sum(counts, each -> hasType(job.replay(), each.type) ? each.events : 0),
        sum(counts, DeletedCount::flows) <= Backlog.COUNTED_UP_TO);
  }

  private static Replay.Plan notStored(long events, boolean isComplete) {
    return new Replay.Plan(0, 0, events, isComplete);
  }

  private static boolean hasType(Replay replay, Optional<String> type) {
    return !KindPatterns.intersection(replay.kinds(), KindPatterns.ofType(type)).isEmpty();
  }

  private List<Candidate> candidates(Job job, int limit) {
    // Without statistics, as after a restore, PostgreSQL would sort all effects for each page.
    view.followIndexes();
    return view.list(
        job.replay().isOnlyMissed() ? MISSED : ALL,
        row ->
            new Candidate(
                new AppliedEvent(row.integer(1), row.text(2), row.integer(3), row.text(4)),
                row.integer(5)),
        id,
        read,
        firstFlow(job),
        job.flow(),
        job.seq(),
        limit);
  }

  private static String firstFlow(Job job) {
    return job.replay().flow().map(FlowId::value).orElse("");
  }

  private static <T> long sum(List<T> items, ToLongFunction<T> value) {
    return items.stream().mapToLong(value).sum();
  }
}
