package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.queue.ReplayTable.Job;
import dev.inorder.consumer.subscription.queue.SubscriptionGate.AppliedEvent;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.util.ArrayList;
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
        AND seq >= coalesce((SELECT seq FROM erasure WHERE flow_id = effect.flow_id), 0) THEN kind ELSE '' END AS kind
      FROM (%%s LIMIT (SELECT ?6)) AS effect\
      """
          .formatted(SubscriptionFeedTable.IS_HANDED_ON);

  private static final String ALL =
      CANDIDATES.formatted(
          "SELECT * FROM effect WHERE flow_id >= ?3 AND (flow_id, seq) <= (?4, ?5) ORDER BY flow_id DESC, seq DESC");

  private static final String MISSED =
      CANDIDATES.formatted(
          """
          SELECT effect.* FROM subscription_miss AS miss CROSS JOIN effect
          WHERE subscription = ?1 AND cause = 'kind_absent' AND miss.flow_id >= ?3 AND (miss.flow_id, last_seq) <= (?4, ?5)
            AND position = (SELECT position FROM effect WHERE flow_id = miss.flow_id AND seq = miss.last_seq)
          ORDER BY miss.flow_id DESC, last_seq DESC\
          """);

  private static final String COUNT_FROM =
      """
      SELECT kind, count(*), count(CASE WHEN seq < (
        SELECT seq FROM subscription_cursor WHERE subscription = ?1 AND flow_id = found.flow_id ORDER BY seq DESC LIMIT 1
      ) THEN 1 END), CAST(sum(seq) AS bigint) FROM \
      """;

  private static final String DELETED =
      """
      SELECT type, count(*), CAST(sum(base_seq) AS bigint) FROM (
        SELECT type, base_seq FROM projection WHERE flow_id BETWEEN ? AND ? AND base_position IS NOT NULL LIMIT (SELECT ?)
      ) AS flow GROUP BY type\
      """;

  /** This count delays a change of the kinds, so it has a low limit. */
  private static final int LATEST_COUNTED = 100_000;

  private static final String LATEST =
      "SELECT kind, count(*) FROM effect WHERE position > ? AND position <= ? AND "
          + SubscriptionFeedTable.IS_HANDED_ON
          + " GROUP BY kind";

  private static final String LAST_FLOW = "SELECT coalesce(max(flow_id), '') FROM projection";

  private record KindCount(String kind, long events, long late, long seqs) {}

  private record DeletedCount(Optional<String> type, long flows, long events) {}

  Job start(Replay replay, long events) {
    return new Job(
        replay,
        replay.flow().map(FlowId::value).orElseGet(() -> view.one(LAST_FLOW, row -> row.text(1))),
        Long.MAX_VALUE,
        events);
  }

  /** The next effects, whatever their kinds. */
  List<AppliedEvent> next(Job job, int limit) {
    return list(
        candidates(job) + " ORDER BY flow_id DESC, seq DESC",
        row -> new AppliedEvent(row.integer(1), row.text(2), row.integer(3), row.text(4)),
        job,
        limit);
  }

  /** Counts the events of some kinds among the latest effects. */
  long countLatest(Predicate<String> kinds) {
    return sum(
        view.list(
            LATEST,
            row -> kinds.test(row.text(1)) ? row.integer(2) : 0L,
            read - LATEST_COUNTED,
            read),
        Long::longValue);
  }

  Replay.Plan plan(Replay replay) {
    var job = start(replay, 0);
    var found =
        list(
            COUNT_FROM + "(" + candidates(job) + ") AS found GROUP BY kind",
            row -> new KindCount(row.text(1), row.integer(2), row.integer(3), row.integer(4)),
            job,
            Backlog.COUNTED_UP_TO + 1);
    var wanted = found.stream().filter(each -> isWanted(replay, each.kind)).toList();
    var stored =
        new Replay.Plan(
            sum(wanted, KindCount::events),
            sum(wanted, KindCount::late),
            0,
            sum(found, KindCount::events) <= Backlog.COUNTED_UP_TO);
    return stored.plus(replay.isOnlyMissed() ? deletedMisses(replay, found) : deleted(job, found));
  }

  static boolean isWanted(Replay replay, String kind) {
    return !kind.isEmpty() && KindPatterns.covers(replay.kinds(), kind);
  }

  private Replay.Plan deletedMisses(Replay replay, List<KindCount> found) {
    long stored = sum(found, each -> each.kind.isEmpty() ? 0 : each.events);
    return new Replay.Plan(
        0, 0, Math.max(0, MissTable.count(view, id, replay.flow()) - stored), true);
  }

  /** Counts what this consumer has deleted, and what the producer's bases stand for. */
  private Replay.Plan deleted(Job job, List<KindCount> found) {
    var counts =
        new ArrayList<>(
            view.list(
                DELETED,
                row -> new DeletedCount(row.optionalText(1), row.integer(2), row.integer(3)),
                firstFlow(job),
                job.flow(),
                Backlog.COUNTED_UP_TO + 1));
    boolean isComplete = sum(counts, DeletedCount::flows) <= Backlog.COUNTED_UP_TO;
    for (var each : found) {
      Kind.parse(each.kind)
          .filter(Kind::isBase)
          .ifPresent(base -> counts.add(new DeletedCount(base.type(), each.events, each.seqs)));
    }
    counts.removeIf(each ->
        KindPatterns.intersection(job.replay().kinds(), KindPatterns.ofType(each.type)).isEmpty());
    return new Replay.Plan(0, 0, sum(counts, DeletedCount::events), isComplete);
  }

  private <T> List<T> list(String sql, Row.Reader<T> reader, Job job, int limit) {
    return view.list(sql, reader, id, read, firstFlow(job), job.flow(), job.seq(), limit);
  }

  private static String candidates(Job job) {
    return job.replay().isOnlyMissed() ? MISSED : ALL;
  }

  private static String firstFlow(Job job) {
    return job.replay().flow().map(FlowId::value).orElse("");
  }

  private static <T> long sum(List<T> items, ToLongFunction<T> value) {
    return items.stream().mapToLong(value).sum();
  }
}
