package dev.inorder.producer.store;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.toMap;

import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.Flow;
import dev.inorder.producer.Flows;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The table {@code flow}. */
final class FlowTable {
  private static final String FIND =
      "SELECT flow_id, seq, state, amount, history, type FROM flow WHERE flow_id = ?";
  private static final String FIND_ALL =
      """
      SELECT flow_id, seq, state, amount, history, type FROM flow
      WHERE flow_id IN (?)\
      """;
  private static final String LIST =
      """
      SELECT flow_id, seq, state, amount, history, type FROM flow
      WHERE flow_id > ? ORDER BY flow_id LIMIT ?\
      """;
  private static final String LIST_IN_STATE =
      """
      SELECT flow_id, seq, state, amount, history, type FROM flow
      WHERE state = ? AND flow_id > ? ORDER BY flow_id LIMIT ?\
      """;
  private static final String LIST_OF_TYPE =
"""
SELECT flow_id, seq, state, amount, history, type FROM flow
WHERE type = ? AND state = coalesce(?, state) AND flow_id > ? ORDER BY flow_id LIMIT ?\
""";
  private static final String MOVE =
      """
      INSERT INTO flow (flow_id, seq, state, amount, history, type) VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE
      SET seq = excluded.seq, state = excluded.state, history = excluded.history
      WHERE flow.seq = excluded.seq - 1\
      """;

  private static final String FIND_APPLIED =
      "SELECT applied, applied_at FROM flow WHERE flow_id = ?";
  private static final String APPLY =
      """
      UPDATE flow SET applied = ?1, applied_at = ?2
      WHERE flow_id = ?3 AND applied < ?1 AND seq >= ?1\
      """;
  private static final String FORGET_APPLIED =
      "UPDATE flow SET applied = 0, applied_at = NULL WHERE applied > 0";

  /** Of the next flows those that are not applied to their end. */
  private static final String LIST_UNFINISHED =
      """
      SELECT flow_id, applied, seq FROM (
        SELECT flow_id, applied, seq FROM flow WHERE flow_id > ? ORDER BY flow_id LIMIT ?
      ) AS next WHERE applied < seq\
      """;

  /** The last of the next so many flows. */
  private static final String LAST_OF =
      "SELECT flow_id FROM flow WHERE flow_id > ? ORDER BY flow_id LIMIT 1 OFFSET ?";

  private FlowTable() {}

  /** A flow of which not every step is applied. */
  record Unfinished(FlowId id, long applied, long committed) {}

  /** Up to which step a flow is applied, and when that was heard. */
  record Applied(long seq, Optional<Instant> at) {
    static final Applied NOTHING = new Applied(0, Optional.empty());
  }

  static Optional<Flow> find(Snapshot view, FlowId flow) {
    return view.find(FIND, FlowTable::flow, flow.value());
  }

  static List<Flow> findAll(Snapshot view, List<FlowId> flows) {
    return view.list(FIND_ALL, FlowTable::flow, flows.stream().map(FlowId::value).toList());
  }

  static List<Flow> list(Snapshot view, Flows.Filter filter, String after, int limit) {
    var state = filter.state();
    if (filter.type().isPresent()) {
      return view.list(LIST_OF_TYPE, FlowTable::flow, filter.type(), state, after, limit);
    }
    return state.isPresent()
        ? view.list(LIST_IN_STATE, FlowTable::flow, state.get(), after, limit)
        : view.list(LIST, FlowTable::flow, after, limit);
  }

  /** Moves a flow by one step. */
  static void move(Transaction tx, Flow step) {
    tx.changeOne(MOVE, row(step).toArray());
  }

  /**
   * Moves flows by one step each, or one of them several times. They go in the order of their ids,
   * so that two who move the same ones do not each wait for the other.
   */
  static void move(Transaction tx, List<Flow> steps) {
    var rows = steps.stream().sorted(comparing(flow -> flow.id().value())).map(FlowTable::row);
    tx.changeOneEach(MOVE, rows.toList());
  }

  static Applied applied(Snapshot view, FlowId flow) {
    return view.find(FIND_APPLIED, row -> new Applied(row.integer(1), row.time(2)), flow.value())
        .orElse(Applied.NOTHING);
  }

  /**
   * Notes up to which steps the consumer has applied flows; those of which that is not new, or not
   * committed here.
   */
  static Map<FlowId, Long> apply(Transaction tx, Map<FlowId, Long> last, Instant now) {
    var flows = last.entrySet().stream().sorted(comparing(flow -> flow.getKey().value())).toList();
    var rows =
        flows.stream()
            .map(flow -> List.of(flow.getValue(), now.toEpochMilli(), flow.getKey().value()));
    var changed = tx.changeEach(APPLY, rows.toList());
    return IntStream.range(0, changed.length)
        .filter(i -> changed[i] == 0)
        .mapToObj(flows::get)
        .collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Those of the next so many flows of which not every step is applied. */
  static List<Unfinished> listUnfinished(Snapshot view, String after, int most) {
    return view.list(
        LIST_UNFINISHED,
        row -> new Unfinished(new FlowId(row.text(1)), row.integer(2), row.integer(3)),
        after,
        most);
  }

  /** The last of the next so many flows; nothing where there are not so many. */
  static Optional<String> lastOf(Snapshot view, String after, int most) {
    return view.find(LAST_OF, row -> row.text(1), after, most - 1);
  }

  /** Takes back all that the consumer ever told. */
  static void forgetApplied(Transaction tx) {
    tx.change(FORGET_APPLIED);
  }

  private static List<?> row(Flow flow) {
    var standing = flow.standing();
    return List.of(
        flow.id().value(),
        flow.seq(),
        standing.state(),
        standing.amount(),
        flow.history().digest(),
        flow.type());
  }

  private static Flow flow(Row row) {
    return new Flow(
        new FlowId(row.text(1)),
        row.integer(2),
        new Standing(row.text(3), row.integer(4)),
        History.of(row.optionalText(5)),
        row.optionalText(6));
  }
}
