package dev.inorder.producer.relay.postgres;

import static java.util.stream.Collectors.toMap;

import dev.inorder.event.FlowId;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts.Queue;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code dispatch_turn}, as one transaction sees and changes it. */
final class TurnTable {
  /**
   * Whether the flow {@code id} is not quarantined. {@code + 0} keeps the planner from reading the
   * index of all quarantined flows.
   */
  static final String IS_NOT_QUARANTINED =
      "(SELECT 1 FROM quarantine WHERE flow_id = id AND holds + 0 = 1 LIMIT 1) IS NULL";

  private static final String SELECT =
      "SELECT flow_id, ready_at, attempts, failures, lost_relays, in_flight, sent_through FROM dispatch_turn";
  private static final String FIND_ALL = SELECT + " WHERE flow_id = ANY (?1::text[])";
  private static final String READY =
      SELECT
          + " WHERE queue = ? AND ready_at BETWEEN (SELECT ?) AND (SELECT ?)"
          + " ORDER BY ready_at, version LIMIT (SELECT ?)";

  /** Of the flows that could be claimed, how many unsent events each has up to a seq. */
  private static final String UNSENT =
      """
      SELECT id, (SELECT count(*) FROM unsent WHERE flow_id = id AND seq <= through)
      FROM unnest(?1::text[], ?2::bigint[]) AS flow (id, through)
      WHERE (SELECT 1 FROM unsent WHERE flow_id = id ORDER BY seq LIMIT 1) = 1 AND \
      """
          + IS_NOT_QUARANTINED;

  private static final String INSERT =
      """
      INSERT INTO dispatch_turn
        (flow_id, queue, ready_at, version, attempts, failures, lost_relays, in_flight, sent_through)
      SELECT * FROM unnest(?1::text[], ?2::text[], ?3::bigint[], ?4::bigint[], ?5::bigint[],
        ?6::bigint[], ?7::bigint[], ?8::bigint[], ?9::bigint[])
      ON CONFLICT (flow_id) DO \
      """;
  private static final String ADD = INSERT + "NOTHING";
  private static final String PUT =
      INSERT
          + """
          UPDATE SET queue = excluded.queue, ready_at = excluded.ready_at, version = excluded.version,
            attempts = excluded.attempts, failures = excluded.failures, lost_relays = excluded.lost_relays,
            in_flight = excluded.in_flight, sent_through = excluded.sent_through\
          """;
  private static final String MAKE_READY =
      """
      UPDATE dispatch_turn SET ready_at = ?1 WHERE flow_id = ANY (ARRAY(
        SELECT flow_id FROM dispatch_turn WHERE queue IN ('ordinary', 'failing', 'alone') AND ready_at > ?1 LIMIT ?2
      ))\
      """;
  private static final String REMOVE = "DELETE FROM dispatch_turn WHERE flow_id = ANY (?1::text[])";

  private final Transaction tx;
  private final long version;
  private final Map<Queue, Instant> due = new EnumMap<>(Queue.class);
  private boolean isChanged;

  /**
   * When a flow may be claimed next. While it is leased, that is the end of its lease.
   *
   * @param inFlight how many of its events up to {@code sentThrough} are in Kafka
   */
  record Turn(FlowId flow, Instant readyAt, RetryCounts retries, long inFlight, long sentThrough) {
    Turn(FlowId flow, Instant readyAt, RetryCounts retries) {
      this(flow, readyAt, retries, 0, 0);
    }
  }

  TurnTable(Transaction tx, DispatchState state) {
    this.tx = tx;
    this.version = state.version();
    due.putAll(state.due());
  }

  static Optional<Turn> find(Snapshot view, FlowId flow) {
    return view.find(FIND_ALL, TurnTable::turn, new TextArray(List.of(flow.value())));
  }

  /** See {@link DispatchState#due}. */
  Map<Queue, Instant> due() {
    return due;
  }

  boolean isChanged() {
    return isChanged;
  }

  Map<FlowId, Turn> findAll(Collection<FlowId> flows) {
    if (due.isEmpty() || flows.isEmpty()) {
      return Map.of();
    }
    return tx.list(FIND_ALL, TurnTable::turn, TextArray.of(flows, FlowId::value)).stream()
        .collect(toMap(Turn::flow, turn -> turn));
  }

  /** The turns of a queue that are ready, the longest waiting first. */
  List<Turn> ready(Queue queue, Instant now, int limit) {
    var from = due.get(queue);
    if (from == null || from.toEpochMilli() > now.toEpochMilli()) {
      return List.of();
    }
    return tx.list(
        READY, TurnTable::turn, queue.word(), from.toEpochMilli(), now.toEpochMilli(), limit);
  }

  /**
   * Writes the turns of the flows that have something to send and removes the others. A flow that
   * waited for Kafka is ready once nothing is left in flight.
   */
  void settle(Collection<Turn> turns, Instant now) {
    if (turns.isEmpty()) {
      return;
    }
    var flows = turns.stream().map(Turn::flow).toList();
    var inFlight =
        tx.map(
            UNSENT,
            row -> new FlowId(row.text(1)),
            row -> row.integer(2),
            TextArray.of(flows, FlowId::value),
            turns.stream().mapToLong(Turn::sentThrough).toArray());
    List<Turn> kept = new ArrayList<>();
    for (var turn : turns) {
      var count = inFlight.get(turn.flow);
      if (count != null) {
        kept.add(
            turn.sentThrough > 0 && count == 0
                ? new Turn(turn.flow, now, turn.retries)
                : new Turn(turn.flow, turn.readyAt, turn.retries, count, turn.sentThrough));
      }
    }
    put(kept);
    remove(flows.stream().filter(flow -> !inFlight.containsKey(flow)).toList());
  }

  /** Ends the wait of up to a number of turns, and returns how many those were. */
  int makeReady(Instant now, int limit) {
    isChanged = true;
    due.replaceAll((ignored, at) -> at.isAfter(now) ? now : at);
    return tx.change(MAKE_READY, now.toEpochMilli(), limit);
  }

  /** Leaves a flow's existing turn as it is. */
  void add(List<Turn> turns) {
    write(ADD, turns);
  }

  void put(List<Turn> turns) {
    write(PUT, turns);
  }

  void remove(List<FlowId> flows) {
    if (!flows.isEmpty()) {
      isChanged = true;
      tx.defer(REMOVE, TextArray.of(flows, FlowId::value));
    }
  }

  private void write(String sql, List<Turn> turns) {
    for (var turn : turns) {
      isChanged = true;
      due.merge(turn.retries.queue(), turn.readyAt, (a, b) -> a.isBefore(b) ? a : b);
    }
    tx.deferAll(sql, turns.stream().map(this::row).toList());
  }

  private List<?> row(Turn turn) {
    var retries = turn.retries;
    return List.of(
        turn.flow.value(),
        retries.queue().word(),
        turn.readyAt.toEpochMilli(),
        version,
        retries.attempts(),
        retries.failures(),
        retries.lostRelays(),
        turn.inFlight,
        turn.sentThrough);
  }

  private static Turn turn(Row row) {
    return new Turn(
        new FlowId(row.text("flow_id")),
        row.time("ready_at").orElseThrow(),
        new RetryCounts(
            Math.toIntExact(row.integer("attempts")),
            Math.toIntExact(row.integer("failures")),
            Math.toIntExact(row.integer("lost_relays"))),
        row.integer("in_flight"),
        row.integer("sent_through"));
  }
}
