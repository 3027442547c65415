package dev.inorder.producer.relay.postgres;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.inorder.event.FlowId;
import dev.inorder.producer.continuity.LateCommit;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.ClaimOrder;
import dev.inorder.producer.relay.ClaimOrder.Batch;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts.Queue;
import dev.inorder.producer.relay.postgres.LeaseTable.LeaseId;
import dev.inorder.producer.relay.postgres.TurnTable.Turn;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.storage.Snapshot.Visibility;
import dev.inorder.storage.TextArray;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** One claim on PostgreSQL, while it is filled. Its cost does not depend on the backlog. */
final class SharedClaim extends Batch {
  /** The most reads for a claim that has found nothing, since it holds the dispatch lock. */
  private static final int READS_IF_EMPTY = 100;

  /** A passed flow with this many events in one read is skipped in the database from then on. */
  private static final int LONG_FLOW_EVENTS = 10;

  /** Without events it still returns one row, for the snapshot. */
  private static final String FORWARD =
      """
      SELECT pg_current_snapshot()::text AS snapshot, found.* FROM (SELECT) AS always LEFT JOIN (
        SELECT transaction::text AS transaction, position, flow_id, seq FROM %s LIMIT (SELECT ?4)
      ) AS found ON true\
      """
          .formatted(
              CommitCursor.UNREAD.formatted(
                  "AND flow_id <> ALL (?5::text[]) AND position NOT IN (SELECT position FROM acknowledged)"));

  /**
   * The first unsent events of the leading flows, within a number of rows and of bytes. A flow with
   * nothing to claim gets one row without an event. octet_length does not read the body.
   */
  private static final String HEADS =
      """
      SELECT position, event_id, id AS flow_id, seq, body, traceparent, 0 AS accepted, committed_at, NULL AS accepted_at FROM (
        SELECT id, head.*, event.*,
          sum(octet_length(body)) OVER (ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS bytes
        FROM unnest(?1::text[]) AS flow (id) LEFT JOIN LATERAL (
          SELECT position, seq FROM unsent WHERE flow_id = id AND %s
          ORDER BY seq LIMIT %d
        ) AS head ON true LEFT JOIN LATERAL (
          SELECT event_id, body, traceparent, committed_at FROM outbox_log
          WHERE position = head.position OFFSET 0
        ) AS event ON true
        LIMIT (SELECT ?2)
      ) AS sized WHERE coalesce(bytes, 0) < ?3\
      """
          .formatted(TurnTable.IS_NOT_QUARANTINED, Dispatch.SHARE);

  private final DispatchTables schedule;
  private final LeaseId lease;
  private long latePosition;

  SharedClaim(DispatchTables schedule, LeaseId lease, int limit) {
    super(schedule.leases, lease.text(), lease.until(), limit);
    this.schedule = schedule;
    this.lease = lease;
  }

  /** What came of offering a flow to the claim. */
  private enum Taken {
    NOTHING,
    ALL,
    PART
  }

  private record Unread(long transaction, long position, FlowId flow, long seq) {}

  private record Page(Visibility seen, List<Unread> events) {}

  @Override
  protected void takeReady(Queue queue, int upTo) {
    for (int reads = 0; mayRead(reads, upTo) && (queue != Queue.ALONE || isEmpty()); reads++) {
      int flows = queue == Queue.ALONE ? 1 : capacity(upTo);
      var ready = schedule.turns.ready(queue, schedule.now, flows);
      var taken = take(ready.stream().map(Turn::flow).toList(), upTo);
      List<Turn> kept = new ArrayList<>();
      List<FlowId> done = new ArrayList<>();
      for (var turn : ready) {
        var how = taken.get(turn.flow());
        if (how == Taken.NOTHING || (how == Taken.ALL && turn.retries().equals(RetryCounts.NONE))) {
          done.add(turn.flow());
        } else if (how != null) {
          kept.add(schedule.next(turn.flow(), turn.retries()));
        }
      }
      schedule.turns.put(kept);
      schedule.turns.remove(done);
      if (ready.size() < flows && taken.size() == ready.size()) {
        return;
      }
    }
  }

  @Override
  protected void takeForward() {
    Set<FlowId> skipped = new HashSet<>();
    for (int reads = 0; mayRead(reads, limit); reads++) {
      int size = reads == 0 ? capacity(limit) : ClaimOrder.READ_AHEAD;
      var page = read(size, skipped);
      var passed = page.events.subList(0, offer(page.events, skipped));
      var cursor = schedule.cursor();
      passed.stream()
          .filter(event -> cursor.isLate(event.transaction))
          .findFirst()
          .ifPresent(event -> latePosition = event.position);
      if (passed.size() == page.events.size() && passed.size() < size) {
        schedule.advance(cursor.afterAll(page.seen), !passed.isEmpty());
        return;
      }
      if (!passed.isEmpty()) {
        var last = passed.getLast();
        schedule.advance(cursor.after(last.transaction, last.position, page.seen), true);
      }
    }
  }

  /** Writes the lease, and returns the events in commit order. */
  List<OutboxEntry> finish() {
    if (!isEmpty()) {
      schedule.leases.write(lease.text());
    }
    return entries.stream().sorted(comparingLong(OutboxEntry::position)).toList();
  }

  /** Call once, after the claim is filled. */
  Optional<LateCommit> noteLateCommit() {
    return schedule.lateCommit(latePosition);
  }

  private boolean mayRead(int reads, int upTo) {
    return capacity(upTo) > 0 && reads < (isEmpty() ? READS_IF_EMPTY : ClaimOrder.READS);
  }

  private Page read(int size, Set<FlowId> skipped) {
    List<Unread> events = new ArrayList<>();
    var snapshots =
        schedule.tx.list(
            FORWARD,
            row -> {
              row.optionalText("flow_id")
                  .map(FlowId::new)
                  .map(flow ->
                      new Unread(
                          row.integer("transaction"),
                          row.integer("position"),
                          flow,
                          row.integer("seq")))
                  .ifPresent(events::add);
              return row.text("snapshot");
            },
            schedule.cursor().arguments(size, TextArray.of(skipped, FlowId::value)));
    return new Page(Visibility.parse(snapshots.getFirst()), events);
  }

  /**
   * Takes the free flows among new events, and gives a turn to the leased ones that have more.
   *
   * @param skipped gains the long flows whose further events need no look
   * @return how many of the events the cursor may pass
   */
  private int offer(List<Unread> events, Set<FlowId> skipped) {
    var flows = events.stream().collect(groupingBy(Unread::flow, LinkedHashMap::new, counting()));
    var waiting = schedule.turns.findAll(flows.keySet()).keySet();
    var free =
        flows.keySet().stream()
            .filter(flow -> !waiting.contains(flow) && schedule.leases.until(flow).isEmpty())
            .toList();
    var taken = take(free, limit);
    Set<FlowId> later = new LinkedHashSet<>();
    // The rest of a flow may be behind the cursor, if its transactions took their IDs out of order.
    free.stream().filter(flow -> taken.get(flow) == Taken.PART).forEach(later::add);
    int passed = 0;
    for (var event : events) {
      var flow = event.flow;
      boolean isRemembered = waiting.contains(flow) || taken.get(flow) == Taken.NOTHING;
      if (!isRemembered && !schedule.leases.holds(flow, event.seq)) {
        if (schedule.leases.until(flow).isEmpty()) {
          break;
        }
        later.add(flow);
      }
      if ((isRemembered || later.contains(flow))
          && flows.getOrDefault(flow, 0L) >= LONG_FLOW_EVENTS) {
        skipped.add(flow);
      }
      passed++;
    }
    schedule.remember(later);
    return passed;
  }

  /** Leases the first events of the leading flows. The result omits the flows it did not reach. */
  private Map<FlowId, Taken> take(List<FlowId> flows, int upTo) {
    if (flows.isEmpty()) {
      return Map.of();
    }
    int room = capacity(upTo);
    var rows =
        schedule.tx.list(
            HEADS,
            row ->
                Map.entry(
                    new FlowId(row.text("flow_id")),
                    row.optionalText("event_id").map(ignored -> OutboxTable.entry(row))),
            TextArray.of(flows, FlowId::value),
            room,
            bytesLeft(upTo));
    Map<FlowId, Taken> taken = new HashMap<>();
    for (var row : rows) {
      taken.put(row.getKey(), Taken.NOTHING);
      row.getValue()
          .ifPresent(entry -> {
            add(entry);
            boolean isShareUsed = share(entry.flowId()) == Dispatch.SHARE;
            taken.put(entry.flowId(), isShareUsed ? Taken.PART : Taken.ALL);
          });
    }
    if (rows.size() == room || bytesLeft(upTo) <= 0) {
      taken.replace(rows.getLast().getKey(), Taken.ALL, Taken.PART);
    }
    return Map.copyOf(taken);
  }
}
