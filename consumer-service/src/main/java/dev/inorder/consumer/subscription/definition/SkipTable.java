package dev.inorder.consumer.subscription.definition;

import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One subscription's skips in the table {@code act}. A skip that predates the column {@code
 * subscription_id} has only the subscription's name, and counts if it is no older than the
 * subscription.
 */
public record SkipTable(Subscription subscription) {
  private static final String IS_OWN =
      "act = 'skip' AND (subscription_id = ?1 OR subscription_id IS NULL AND subscription = ?2 AND at >= ?3)";

  /** An event can be skipped again after a replay, and only its last skip counts. */
  private static final String IS_LAST =
      "%1$s AND position = (SELECT max(position) FROM act AS other WHERE flow_id = act.flow_id AND seq = act.seq AND %1$s)"
          .formatted(IS_OWN);

  /** The skips that no replay has undone. It needs the first three {@link #arguments}. */
  public static final String OPEN = "act WHERE replayed_at IS NULL AND " + IS_LAST;

  /**
   * Only a replay that predates the column {@code replayed_at} has left an earlier skip open, so
   * many skips are not each checked for that.
   */
  private static final String COUNT =
      """
      SELECT CASE WHEN skips > 1000 THEN skips ELSE (SELECT count(*) FROM %s) END
      FROM (SELECT count(*) AS skips FROM act WHERE replayed_at IS NULL AND %s) AS unchecked\
      """
          .formatted(OPEN, IS_OWN);

  private static final String COUNT_OF_FLOW = "SELECT count(*) FROM " + OPEN + " AND flow_id = ?4";
  private static final String FLOWS_SINCE =
      "SELECT flow_id FROM act WHERE act = 'skip' AND subscription_id = ? AND flow_id IN (?) AND at >= ? AND replayed_at IS NULL";
  private static final String LIST =
      """
      SELECT position, flow_id, seq, (SELECT kind FROM effect WHERE flow_id = act.flow_id AND seq = act.seq) AS kind, at, actor, reason
      FROM %s AND %%s ORDER BY position DESC LIMIT ?5\
      """
          .formatted(OPEN);
  private static final String LIST_BEFORE = LIST.formatted("position < ?4");
  private static final String LIST_OF_FLOW = LIST.formatted("flow_id = ?4");

  private static final String QUEUED =
      "SELECT 1 FROM subscription_event WHERE subscription = ?1 AND flow_id = act.flow_id AND seq = act.seq";
  private static final String FIND_QUEUED =
      "SELECT flow_id, seq, is_history FROM %s AND flow_id IN (?4) AND (%s) = 1"
          .formatted(OPEN, QUEUED);
  private static final String SET_REPLAYED =
      "UPDATE act SET replayed_at = CAST(?6 AS bigint) WHERE flow_id = ?4 AND seq = ?5 AND "
          + IS_LAST;

  private static final String ADD =
      """
      INSERT INTO act (act, subscription_id, subscription, flow_id, seq, at, actor, reason, is_history)
      SELECT 'skip', subscription, ?2, flow_id, seq, ?5, ?6, ?7, coalesce(is_history, 0) FROM subscription_event
      WHERE subscription = ?1 AND flow_id = ?3 AND seq = ?4\
      """;

  private static final String KEEP =
      """
      UPDATE act SET subscription_id = ?1 WHERE act = 'skip' AND replayed_at IS NULL AND subscription_id IS NULL AND at >= ?2
        AND subscription = (SELECT subscription_name FROM subscription_feed WHERE subscription = ?1)\
      """;

  /** A skipped event that is queued again, and whether it was history when it was skipped. */
  public record Undone(FlowId flow, long seq, boolean isHistory) {}

  /** The arguments of a statement that contains {@link #OPEN}, whose own begin at 4. */
  public Object[] arguments(Object... more) {
    return Stream.concat(
            Stream.of(subscription.id(), subscription.name(), createdAt()), Stream.of(more))
        .toArray();
  }

  public long count(Snapshot view, Optional<FlowId> flow) {
    return flow.isPresent()
        ? view.one(COUNT_OF_FLOW, row -> row.integer(1), arguments(flow.get().value()))
        : view.one(COUNT, row -> row.integer(1), arguments());
  }

  /** Those of some flows that have had a skip since a time. */
  public Set<String> flowsSince(Snapshot view, List<String> flows, Instant time) {
    return Set.copyOf(
        view.list(FLOWS_SINCE, row -> row.text(1), subscription.id(), flows, time.toEpochMilli()));
  }

  /** The latest skips before a position. */
  public List<Skip> list(Snapshot view, long before, int limit) {
    return skips(view, LIST_BEFORE, arguments(before, limit));
  }

  /** The latest skips in one flow. */
  public List<Skip> list(Snapshot view, FlowId flow, int limit) {
    return skips(view, LIST_OF_FLOW, arguments(flow.value(), limit));
  }

  /** Undoes the skips of some flows whose events are in the queue again, and returns those. */
  public List<Undone> undoQueued(Transaction tx, Collection<String> flows, Instant now) {
    var undone =
        tx.list(
            FIND_QUEUED,
            row -> new Undone(new FlowId(row.text(1)), row.integer(2), row.flag(3)),
            arguments(flows));
    undone.forEach(each -> setReplayed(tx, each.flow, each.seq, Optional.of(now.toEpochMilli())));
    return undone;
  }

  /** Records the skips of events that are still in the queue. */
  public void add(Transaction tx, List<FlowSeq> events, Signature by, Instant now) {
    tx.changeOneEach(
        ADD,
        events.stream()
            .map(each ->
                List.of(
                    subscription.id(),
                    subscription.name(),
                    each.flow().value(),
                    each.seq(),
                    now.toEpochMilli(),
                    by.actor(),
                    by.reason()))
            .toList());
  }

  /** Makes the skips of these events count again. */
  public void restore(Transaction tx, List<FlowSeq> events) {
    events.forEach(each -> setReplayed(tx, each.flow(), each.seq(), Optional.empty()));
  }

  /**
   * Ties the skips that have only a name to the ID, before the source forgets the subscription's
   * name.
   */
  public void keepOverRename(Transaction tx) {
    tx.defer(KEEP, subscription.id(), createdAt());
  }

  /** A creation that is dated in the future would hide the skips until then. */
  private long createdAt() {
    return Elapsed.epochIfInFuture(subscription.createdAt(), Instant.now()).toEpochMilli();
  }

  private void setReplayed(Transaction tx, FlowId flow, long seq, Optional<Long> at) {
    tx.defer(SET_REPLAYED, arguments(flow.value(), seq, at));
  }

  private static List<Skip> skips(Snapshot view, String sql, Object... arguments) {
    var source = SourceTable.label(view);
    return view.list(
        sql,
        row ->
            new Skip(
                row.integer("position"),
                source,
                new FlowId(row.text("flow_id")),
                row.integer("seq"),
                row.optionalText("kind"),
                row.time("at").orElseThrow(),
                new Signature(row.text("actor"), row.text("reason"))),
        arguments);
  }
}
