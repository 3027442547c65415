package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.SkipTable;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.ReplayTable.Job;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Finds and counts the events of a replay, backwards by flow and seq.
 *
 * @param read the position up to which the subscription has read the effects. Later ones reach it
 *     anyway.
 */
record SqlReplayEvents(Snapshot view, Subscription subscription, long read) {
  /**
   * An effect that cannot be replayed has an empty kind. Of a flow that is being erased, only the
   * erasure can be.
   */
  private static final String CANDIDATES =
      """
      SELECT position, flow_id, seq, CASE WHEN position <= ?4 AND %s
        AND seq >= coalesce((SELECT seq FROM erasure WHERE flow_id = effect.flow_id), 0) THEN kind ELSE '' END,
        (SELECT seq FROM subscription_cursor WHERE subscription = ?1 AND flow_id = effect.flow_id ORDER BY seq DESC LIMIT 1) AS handled, at,
        (SELECT 1 FROM subscription_event WHERE subscription = ?1 AND flow_id = effect.flow_id AND seq = effect.seq),
        coalesce((SELECT 1 FROM subscription_miss WHERE subscription = ?1 AND flow_id = effect.flow_id AND last_seq = effect.seq),
          (SELECT 1 FROM %s AND flow_id = effect.flow_id AND seq = effect.seq))
      FROM (%%s LIMIT (SELECT ?8)) AS effect ORDER BY flow_id DESC, seq DESC\
      """
          .formatted(SubscriptionFeedTable.IS_HANDED_ON, SkipTable.OPEN);

  private static final String ALL =
      CANDIDATES.formatted(
          "SELECT * FROM effect WHERE flow_id >= ?5 AND (flow_id, seq) <= (?6, ?7) ORDER BY flow_id DESC, seq DESC");

  private static final String OF_MISSES =
      """
      SELECT effect.* FROM subscription_miss AS miss CROSS JOIN effect
      WHERE subscription = ?1 AND %s AND miss.flow_id >= ?5 AND (miss.flow_id, last_seq) <= (?6, ?7)
        AND position = (SELECT position FROM effect WHERE flow_id = miss.flow_id AND seq = miss.last_seq)
      ORDER BY miss.flow_id DESC, last_seq DESC\
      """;

  private static final String MISSED =
      CANDIDATES.formatted(OF_MISSES.formatted("cause IN ('kind_absent', 'stray_response')"));

  /** An older miss may have been handled, so only an operator replays it. */
  private static final String BACKFILLED =
      CANDIDATES.formatted(
          OF_MISSES.formatted(
              "cause = 'kind_absent' AND miss.at >= (SELECT started_at FROM subscription_replay WHERE subscription = ?1)"));

  private static final String SKIPPED =
      CANDIDATES.formatted(
          """
          SELECT effect.* FROM (SELECT flow_id, seq FROM %s) AS skip CROSS JOIN effect
          WHERE skip.flow_id >= ?5 AND (skip.flow_id, skip.seq) <= (?6, ?7)
            AND position = (SELECT position FROM effect WHERE flow_id = skip.flow_id AND seq = skip.seq)
          ORDER BY skip.flow_id DESC, skip.seq DESC\
          """
              .formatted(SkipTable.OPEN));

  private static final int COUNTED_AT_ONCE = 10_000;

  private static final String DELETED =
      """
      SELECT type, count(*), CAST(sum(CASE WHEN base_seq > ?5 THEN ?5 - ?4 WHEN base_seq > ?4 THEN base_seq - ?4 ELSE 0 END) AS bigint), is_erased FROM (
        SELECT type, base_seq, (SELECT 1 FROM erasure WHERE flow_id = projection.flow_id) AS is_erased FROM projection
        WHERE flow_id BETWEEN ?1 AND ?2 AND base_position IS NOT NULL LIMIT (SELECT ?3)
      ) AS flow GROUP BY type, is_erased\
      """;

  private static final String FIRST_POSITION = "SELECT min(position) FROM effect";
  private static final String LAST_FLOW = "SELECT coalesce(max(flow_id), '') FROM projection";

  /**
   * An effect that a replay has come to.
   *
   * @param handledSeq its flow's cursor, or 0
   * @param isUnhandled whether it is missed or skipped
   */
  record Candidate(
      AppliedEvent event, long handledSeq, long appliedAt, boolean isWaiting, boolean isUnhandled) {
    String flow() {
      return event.flow();
    }

    boolean isWantedBy(Replay replay) {
      return !event.kind().isEmpty()
          && KindPatterns.covers(replay.kinds(), event.kind())
          && (isUnhandled || replay.only() != Replay.Only.UNHANDLED)
          && replay.seqs().contains(event.seq())
          && replay.times().contains(appliedAt);
    }
  }

  private record DeletedCount(Optional<String> type, long flows, long events, boolean isErased) {}

  Job start(Replay replay, long events) {
    return new Job(
        replay,
        replay.flow().map(FlowId::value).orElseGet(() -> view.one(LAST_FLOW, row -> row.text(1))),
        Long.MAX_VALUE,
        events,
        Optional.empty());
  }

  /** An upper bound for the events of any replay. */
  long stored() {
    return read + 1 - view.one(FIRST_POSITION, row -> row.integer(1));
  }

  Replay.Plan plan(Replay replay, long deadline) {
    var job = start(replay, 0);
    var plan =
        switch (replay.only()) {
          case ANY, UNHANDLED -> deleted(job);
          case MISSED, BACKFILLED ->
              notStored(MissTable.count(view, subscription.id(), replay.flow()), true);
          case SKIPPED -> notStored(new SkipTable(subscription).count(view, replay.flow()), true);
        };
    for (int counted = COUNTED_AT_ONCE; ; counted += COUNTED_AT_ONCE) {
      var page = next(job, COUNTED_AT_ONCE + 1);
      plan =
          page.stream()
              .limit(COUNTED_AT_ONCE)
              .map(each -> share(replay, each))
              .reduce(plan, Replay.Plan::plus);
      boolean isComplete = page.size() <= COUNTED_AT_ONCE;
      if (isComplete || counted >= Backlog.COUNTED_UP_TO || System.nanoTime() - deadline > 0) {
        return plan.plus(notStored(0, isComplete));
      }
      job =
          new Job(
              replay, page.getLast().event.flow(), page.getLast().event.seq(), 0, Optional.empty());
    }
  }

  /**
   * What one effect adds to a plan. Every miss or skip counts as deleted until its event is found.
   */
  private static Replay.Plan share(Replay replay, Candidate candidate) {
    var event = candidate.event;
    if (event.kind().endsWith("@base")) {
      long deleted = Math.max(0, Math.min(event.seq(), replay.seqs().last()) - seqsBefore(replay));
      return notStored(hasType(replay, new Kind(event.kind()).type()) ? deleted : 0, true);
    }
    int events = candidate.isWantedBy(replay) ? 1 : 0;
    return new Replay.Plan(
        events,
        candidate.isWaiting ? events : 0,
        candidate.isWaiting || candidate.isUnhandled ? 0 : events,
        event.seq() < candidate.handledSeq ? events : 0,
        replay.only() != Replay.Only.ANY && !event.kind().isEmpty() ? -1 : 0,
        0,
        true);
  }

  private static long seqsBefore(Replay replay) {
    return Math.max(0, replay.seqs().first() - 1);
  }

  /** Counts what this consumer has deleted. */
  private Replay.Plan deleted(Job job) {
    var counts =
        view.list(
            DELETED,
            row ->
                new DeletedCount(row.optionalText(1), row.integer(2), row.integer(3), row.flag(4)),
            firstFlow(job),
            job.flow(),
            Backlog.COUNTED_UP_TO + 1,
            seqsBefore(job.replay()),
            job.replay().seqs().last());
    return new Replay.Plan(
        0,
        0,
        0,
        0,
        sum(counts, each -> hasType(job.replay(), each.type) ? each.events : 0),
        sum(counts, each -> hasType(job.replay(), each.type) && each.isErased ? each.events : 0),
        sum(counts, DeletedCount::flows) <= Backlog.COUNTED_UP_TO);
  }

  private static Replay.Plan notStored(long events, boolean isComplete) {
    return new Replay.Plan(0, 0, 0, 0, events, 0, isComplete);
  }

  private static boolean hasType(Replay replay, Optional<String> type) {
    return !KindPatterns.intersection(replay.kinds(), KindPatterns.ofType(type)).isEmpty();
  }

  /** The next effects, whether or not the filters by kind, seq and time want them. */
  List<Candidate> next(Job job, int limit) {
    // Without statistics, as after a restore, PostgreSQL would sort all effects for each page.
    view.followIndexes();
    return view.list(
        switch (job.replay().only()) {
          case ANY, UNHANDLED -> ALL;
          case MISSED -> MISSED;
          case BACKFILLED -> BACKFILLED;
          case SKIPPED -> SKIPPED;
        },
        row ->
            new Candidate(
                new AppliedEvent(row.integer(1), row.text(2), row.integer(3), row.text(4)),
                row.integer(5),
                row.integer(6),
                row.integer(7) == 1,
                row.integer(8) == 1),
        new SkipTable(subscription).arguments(read, firstFlow(job), job.flow(), job.seq(), limit));
  }

  private static String firstFlow(Job job) {
    return job.replay().flow().map(FlowId::value).orElse("");
  }

  private static <T> long sum(List<T> items, ToLongFunction<T> value) {
    return items.stream().mapToLong(value).sum();
  }
}
