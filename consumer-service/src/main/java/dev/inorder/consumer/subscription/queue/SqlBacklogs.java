package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.SubscriptionFeedTable.ReadPosition;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Counts what one subscription has not handled of one source, in one snapshot. */
record SqlBacklogs(Snapshot view, Subscription subscription, long start) {
  private static final String QUEUED =
      """
      SELECT (SELECT count(*) FROM (SELECT 1 FROM subscription_event WHERE subscription = ?1 LIMIT ?2) AS own),
        (SELECT at FROM effect WHERE position = (
          SELECT position FROM subscription_event WHERE subscription = ?1 AND ready = 1 ORDER BY position LIMIT 1
        ))\
      """;

  /**
   * One pass also finds the flow that failed last, whose ID follows the time in the greatest text.
   * A failed row is rarely behind another, and asking that costs several pages, so it is asked only
   * of few.
   */
  private static final String FAILED =
      """
      SELECT flows, (SELECT at FROM effect WHERE position = oldest) AS oldest_at, attempts, substr(latest, 17) AS last_flow FROM (
        SELECT count(*) AS flows, min(position) AS oldest, max(attempts) AS attempts,
          max((1000000000000000 + failed_at) || flow_id) AS latest
        FROM subscription_event AS own WHERE subscription = ?1 AND retry_at IS NOT NULL AND CASE
          WHEN (SELECT count(*) FROM (SELECT 1 FROM subscription_event WHERE subscription = ?1 AND retry_at IS NOT NULL LIMIT 1001) AS few) > 1000
          THEN true ELSE %s END
      ) AS failed\
      """
          .formatted(SqlQueuedEvents.IS_FIRST);

  private static final String COLUMNS =
      "flow_id, seq, attempts, error, CASE WHEN first_failed_at < failed_at THEN first_failed_at ELSE failed_at END AS first_at, failed_at, retry_at";

  /** {@code || ''} selects the index of failed rows, and not that of the whole backlog. */
  private static final String FAILURES_AFTER =
      """
      SELECT %s FROM subscription_event AS own WHERE subscription = ?1 AND retry_at IS NOT NULL
      AND flow_id || '' > ?2 AND %s ORDER BY flow_id || '' LIMIT (SELECT ?3)\
      """
          .formatted(COLUMNS, SqlQueuedEvents.IS_FIRST);

  private static final String FAILURE_OF_FLOW =
      """
      SELECT %s FROM (
        SELECT * FROM subscription_event WHERE subscription = ? AND flow_id = ? ORDER BY seq LIMIT 1
      ) AS first WHERE retry_at IS NOT NULL\
      """
          .formatted(COLUMNS);
  private static final String QUEUED_OF_FLOW =
      """
      SELECT events, (SELECT at FROM effect WHERE position = oldest) FROM (
        SELECT count(*) AS events, min(position) AS oldest FROM (
          SELECT position FROM subscription_event WHERE subscription = ? AND flow_id = ? ORDER BY seq LIMIT ?
        ) AS own
      ) AS queued\
      """;
  private static final String NOT_QUEUED =
      """
      SELECT count(*) AS events, min(at) AS oldest_at, kind, min(position) AS first_position FROM (
        SELECT kind, at, position, flow_id, seq, voided_to FROM effect WHERE position > ?1 %s LIMIT (SELECT ?2)
      ) AS effect WHERE %s GROUP BY kind\
      """;

  private static final String ALL_NOT_QUEUED =
      NOT_QUEUED.formatted("ORDER BY position", SubscriptionFeedTable.IS_HANDED_ON);

  /** A flow has no more effects past a position than all flows together, which bounds its seqs. */
  private static final String FLOW_NOT_QUEUED =
      NOT_QUEUED.formatted(
          """
          AND flow_id = ?3 AND seq > (SELECT last_seq FROM projection WHERE flow_id = ?3)
            - ((SELECT max(position) FROM effect) - ?1)
          ORDER BY seq\
          """,
          SubscriptionFeedTable.IS_HANDED_ON);

  private static final String HANDLED =
      "SELECT seq FROM subscription_cursor WHERE subscription = ? AND flow_id = ?";

  Backlog ofAll() {
    record Failed(long flows, Optional<Instant> oldest, long attempts, Optional<FlowId> last) {}
    var failed =
        view.one(
            FAILED,
            row ->
                new Failed(
                    row.integer("flows"),
                    row.time("oldest_at"),
                    row.integer("attempts"),
                    row.optionalText("last_flow").map(FlowId::new)),
            subscription.id());
    var queued = view.one(QUEUED, SqlBacklogs::counted, subscription.id(), Backlog.COUNTED_UP_TO);
    var last = failed.last.flatMap(this::failure);
    return queued
        .plus(new Backlog(0, failed.oldest, failed.flows, failed.attempts, last, 0, 0, 0))
        .plus(notQueued(Optional.empty()));
  }

  Backlog.OfFlow of(FlowId flow) {
    long id = subscription.id();
    var failed =
        failure(flow)
            .map(last ->
                new Backlog(0, Optional.empty(), 1, last.attempts(), Optional.of(last), 0, 0, 0));
    long handled = view.find(HANDLED, row -> row.integer(1), id, flow.value()).orElse(0L);
    return new Backlog.OfFlow(
        handled,
        new SqlEventStates(view, subscription, start).of(flow, handled),
        view.one(QUEUED_OF_FLOW, SqlBacklogs::counted, id, flow.value(), Backlog.COUNTED_UP_TO)
            .plus(failed.orElse(Backlog.NONE))
            .plus(notQueued(Optional.of(flow))));
  }

  List<Failure> failing(Optional<FlowId> after, int limit) {
    view.followIndexes();
    return failures(FAILURES_AFTER, subscription.id(), after.map(FlowId::value).orElse(""), limit);
  }

  /** The flow's next event, if it has failed. */
  Optional<Failure> failure(FlowId flow) {
    return failures(FAILURE_OF_FLOW, subscription.id(), flow.value()).stream().findFirst();
  }

  /**
   * The events of one flow or of all that are not in the queue: those still to be queued, and the
   * missed ones.
   */
  private Backlog notQueued(Optional<FlowId> flow) {
    long id = subscription.id();
    var feed = SubscriptionFeedTable.find(view, id);
    long position = feed.map(ReadPosition::position).orElse(start);
    boolean hasWork = feed.filter(row -> !row.isPlain(subscription.definition())).isPresent();
    var history = hasWork ? KindHistoryTable.find(view, id) : KindHistory.since(0, List.of());
    long toReplay =
        hasWork && flow.isEmpty()
            ? ReplayTable.find(view, id).map(ReplayTable.Job::left).orElse(0L)
            : 0;
    // The lag is not 0 until all misses of a returning kind are recorded.
    long unrecorded = flow.isEmpty() ? history.absences().size() : 0;
    long missed = MissTable.count(view, id, flow);
    long toBackfill = hasWork && ReplayTable.backfillStart(view, id).isPresent() ? missed : 0;
    var accounted =
        new Backlog(
            Math.max(toReplay, toBackfill) + unrecorded,
            Optional.empty(),
            0,
            0,
            Optional.empty(),
            missed - toBackfill,
            toReplay,
            feed.map(ReadPosition::queued).orElse(0L));
    Row.Reader<Backlog> matching =
        row -> {
          var kind = row.text("kind");
          long events = row.integer("events");
          return subscription.definition().matches(kind)
                  || KindPatterns.covers(history.at(row.integer("first_position")), kind)
              ? new Backlog(events, row.time("oldest_at"), 0, 0, Optional.empty(), 0, 0, events)
              : Backlog.NONE;
        };
    int limit = Backlog.COUNTED_UP_TO;
    return flow
        .map(only -> view.list(FLOW_NOT_QUEUED, matching, position, limit, only.value()))
        .orElseGet(() -> view.list(ALL_NOT_QUEUED, matching, position, limit))
        .stream()
        .reduce(accounted, Backlog::plus);
  }

  private List<Failure> failures(String sql, Object... arguments) {
    var source = SourceTable.label(view);
    var secrets = subscription.definition().secrets();
    return view.list(
        sql,
        row ->
            new Failure(
                source,
                new FlowId(row.text("flow_id")),
                row.integer("seq"),
                row.integer("attempts"),
                secrets.hide(row.text("error")),
                row.time("first_at").orElseThrow(),
                row.time("failed_at").orElseThrow(),
                row.time("retry_at").orElseThrow()),
        arguments);
  }

  private static Backlog counted(Row row) {
    return Backlog.of(row.integer(1), row.time(2));
  }
}
