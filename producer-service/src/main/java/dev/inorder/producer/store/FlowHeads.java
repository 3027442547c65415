package dev.inorder.producer.store;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toMap;

import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.store.LeaseColumns.Queue;
import dev.inorder.producer.store.LeaseColumns.Ready;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Finds the flows that can be claimed in a shared database. A flow's head is its first unsent
 * event.
 *
 * <p>Heads are looked for among the {@value #WINDOW} events that have been ready longest. If long
 * or stalled flows crowd that window, the flows are also visited round-robin, with one index lookup
 * each. Neither query reads a flow's whole backlog.
 */
final class FlowHeads {
  private static final int WINDOW = 2_000;

  /** With fewer heads than this, a full window may hide other flows. */
  private static final int ENOUGH_HEADS = 500;

  /** A flow with more ready events than this can fill several claims, if the events are large. */
  private static final int LONG_BACKLOG = 8;

  /** One row per flow in the window; the position is null unless its head can be claimed. */
  private static final String OLDEST =
      """
      SELECT head.position, head.ready_at, flows.events FROM (
        SELECT flow_id, count(*) AS events FROM (
          SELECT flow_id FROM unsent
          WHERE queue = ?1 AND ready_at <= ?2 ORDER BY ready_at LIMIT ?3
        ) AS oldest GROUP BY flow_id
      ) AS flows LEFT JOIN LATERAL (
        SELECT position, queue, ready_at FROM unsent
        WHERE flow_id = flows.flow_id
        AND NOT EXISTS (SELECT 1 FROM paused_flow WHERE flow_id = flows.flow_id)
        ORDER BY seq LIMIT 1
      ) AS head ON head.queue = ?1 AND head.ready_at <= ?2\
      """;

  /** A skip scan, which PostgreSQL evaluates only as far as the limit needs. */
  private static final String AFTER =
      """
      WITH RECURSIVE head AS (
        (SELECT flow_id, position, queue, ready_at FROM unsent
          WHERE flow_id > ? ORDER BY flow_id, seq LIMIT 1)
        UNION ALL
        SELECT next.* FROM head, LATERAL (
          SELECT flow_id, position, queue, ready_at FROM unsent
          WHERE flow_id > head.flow_id ORDER BY flow_id, seq LIMIT 1
        ) AS next
      )
      SELECT position FROM head WHERE queue = ? AND ready_at <= ?
      AND NOT EXISTS (SELECT 1 FROM paused_flow WHERE flow_id = head.flow_id OFFSET 0)
      LIMIT ?\
      """;

  private final Queue queue;

  /** Only fairness depends on these two, so concurrent claims may overwrite each other. */
  private volatile String cursor = "";

  private volatile boolean isRoundRobinFirst = true;

  FlowHeads(Queue queue) {
    this.queue = queue;
  }

  private record Seen(long position, Optional<Instant> readyAt, long events) {
    static Seen read(Row row) {
      return new Seen(row.integer(1), row.time(2), row.integer(3));
    }
  }

  /** The positions of claimable heads, by the way they were found. */
  private record Found(List<Long> oldest, List<Long> roundRobin) {}

  /** Whether a claim would get an event. Needs {@link LeaseColumns#followIndexes}. */
  boolean isAnyReady(Snapshot view, Instant now) {
    return !inTurn(find(view, now)).isEmpty();
  }

  /**
   * Leases up to {@code limit} events. Needs {@link LeaseColumns#followIndexes} and READ COMMITTED.
   */
  List<OutboxEntry> take(Transaction tx, Instant now, LeaseId lease, int limit) {
    var found = find(tx, now);
    var heads = inTurn(found);
    if (heads.isEmpty()) {
      return List.of();
    }
    var entries = LeaseColumns.take(tx, new Ready(queue, heads, now), lease, limit);
    if (!found.roundRobin.isEmpty()) {
      moveCursor(found.roundRobin, entries);
    }
    return entries;
  }

  private List<Long> inTurn(Found found) {
    var parts = List.of(found.roundRobin, found.oldest);
    return (isRoundRobinFirst ? parts : parts.reversed())
        .stream().flatMap(List::stream).distinct().toList();
  }

  /** Moves past the flows that had their turn, up to the first one that did not. */
  private void moveCursor(List<Long> offered, List<OutboxEntry> entries) {
    var taken = entries.stream().collect(toMap(OutboxEntry::position, OutboxEntry::flowId));
    offered.stream()
        .map(taken::get)
        .takeWhile(Objects::nonNull)
        .forEach(flow -> cursor = flow.value());
    isRoundRobinFirst = !isRoundRobinFirst;
  }

  private Found find(Snapshot view, Instant now) {
    var window = view.list(OLDEST, Seen::read, queue.word(), now.toEpochMilli(), WINDOW);
    var oldest =
        window.stream()
            .filter(seen -> seen.readyAt.isPresent())
            .sorted(
                comparing((Seen seen) -> seen.readyAt.orElseThrow())
                    .thenComparingLong(Seen::position))
            .map(Seen::position)
            .toList();
    var events = window.stream().mapToLong(Seen::events).summaryStatistics();
    boolean isCrowded = events.getSum() == WINDOW || events.getMax() > LONG_BACKLOG;
    return new Found(
        oldest, isCrowded && oldest.size() < ENOUGH_HEADS ? roundRobin(view, now) : List.of());
  }

  private List<Long> roundRobin(Snapshot view, Instant now) {
    var from = cursor;
    var heads = new LinkedHashSet<>(after(view, from, now));
    if (heads.size() < ENOUGH_HEADS && !from.isEmpty()) {
      heads.addAll(after(view, "", now));
    }
    return List.copyOf(heads);
  }

  private List<Long> after(Snapshot view, String flow, Instant now) {
    return view.list(
        AFTER, row -> row.integer(1), flow, queue.word(), now.toEpochMilli(), ENOUGH_HEADS);
  }
}
