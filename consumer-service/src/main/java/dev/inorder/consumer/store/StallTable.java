package dev.inorder.consumer.store;

import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.StepOutcome.Blocked;
import dev.inorder.consumer.model.StepOutcome.Gap;
import dev.inorder.consumer.model.StepOutcome.Stalled;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Damage;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.StoredTime;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table {@code stall} lists the flows that have a gap or are blocked. */
public final class StallTable {
  private static final String SELECT =
      "SELECT position, flow_id, seq, event_id, reason, since FROM stall";

  private static final String FIND = SELECT + " WHERE flow_id = ?";
  private static final String FIND_ALL = SELECT + " WHERE flow_id IN (?)";
  private static final String LIST = SELECT + " WHERE position > ? ORDER BY position LIMIT ?";

  private static final String ADD_GAP = "INSERT INTO stall (flow_id, seq, since) VALUES (?, ?, ?)";
  private static final String ADD_BLOCK =
      """
      INSERT INTO stall (flow_id, seq, event_id, reason, since, schema) VALUES (?, ?, ?, ?, ?, ?)\
      """;
  private static final String REMOVE = "DELETE FROM stall WHERE flow_id IN (?)";

  /** The last row may be gone, and an administrator may have set the sequence back. */
  private static final Sql LAST =
      new Sql(
          "SELECT seq FROM sqlite_sequence WHERE name = 'stall'",
          "SELECT greatest(max(position), pg_sequence_last_value(pg_get_serial_sequence('stall', 'position')::regclass)) FROM stall");

  private static final String COUNT_BLOCKED =
      """
      SELECT count(*) FROM (
        SELECT 1 FROM stall WHERE reason = 'unsupported_schema' AND schema = ? LIMIT ?
      ) AS blocked\
      """;

  private static final List<Word> REASONS = BlockReason.withDamage();

  private StallTable() {}

  public static Optional<Stall> find(Snapshot view, FlowId flow) {
    return view.find(FIND, StallTable::stall, flow.value());
  }

  public static List<Stall> findAll(Snapshot view, List<FlowId> flows) {
    return view.list(FIND_ALL, StallTable::stall, flows.stream().map(FlowId::value).toList());
  }

  public static List<Stall> list(Snapshot view, long after, int limit) {
    return view.list(LIST, StallTable::stall, after, limit);
  }

  /** The last position that was given; 0 where none was. */
  public static long last(Snapshot view) {
    return view.find(LAST.in(view), row -> row.integer(1)).orElse(0L);
  }

  /** Counts the flows that an unsupported schema blocks, up to a limit. */
  public static long countBlocked(Snapshot view, int schema, int most) {
    return view.one(COUNT_BLOCKED, row -> row.integer(1), schema, most);
  }

  public static void put(Transaction tx, FlowId flow, Stalled step, Instant since) {
    // The row that the flow had makes way, so that the new one gets a position of its own.
    remove(tx, List.of(flow));
    switch (step) {
      case Gap(long seq) -> tx.defer(ADD_GAP, flow.value(), seq, since.toString());
      case Blocked(var event, long seq, var reason) ->
          tx.defer(
              ADD_BLOCK,
              flow.value(),
              seq,
              event.value(),
              reason.word(),
              since.toString(),
              awaitedSchema(tx, event, reason));
    }
  }

  /** Which switchable schema a flow waits for, where it waits for one. */
  private static Optional<Integer> awaitedSchema(Snapshot view, EventId event, Word reason) {
    return reason.equals(BlockReason.UNSUPPORTED_SCHEMA)
        ? InboxTable.find(view, event).flatMap(InboxEntry::intact).flatMap(FlowType::requiredSchema)
        : Optional.empty();
  }

  public static void remove(Transaction tx, List<FlowId> flows) {
    tx.defer(REMOVE, flows.stream().map(FlowId::value).toList());
  }

  /** Reads a stored reason for a block. An unknown one is damage too. */
  public static Word reason(String text) {
    return REASONS.stream()
        .filter(each -> each.word().equals(text))
        .findFirst()
        .orElse(Damage.DAMAGED);
  }

  private static Stall stall(Row row) {
    return new Stall(
        row.integer("position"),
        new FlowId(row.text("flow_id")),
        step(row),
        StoredTime.parse(row.text("since")));
  }

  private static Stalled step(Row row) {
    long seq = row.integer("seq");
    return row.optionalText("reason")
        .map(StallTable::reason)
        .<Stalled>map(reason -> new Blocked(new EventId(row.text("event_id")), seq, reason))
        .orElseGet(() -> new Gap(seq));
  }
}
