package dev.inorder.consumer.retention;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.store.BaseTable;
import dev.inorder.consumer.store.DeletedKindTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.Cut;
import dev.inorder.flowtypes.retention.DeletionStore.Erasure;
import dev.inorder.flowtypes.retention.DeletionStore.ScanPosition;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.flowtypes.retention.Hold;
import dev.inorder.flowtypes.retention.Prefix;
import dev.inorder.flowtypes.retention.SqlCuts;
import dev.inorder.flowtypes.retention.SqlLedger;
import dev.inorder.flowtypes.retention.StoredStep;
import dev.inorder.kit.service.Loop;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A source's effects with their events in the inbox and its archives, for deletion. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
public record SqlInboxLedger(
    Database database, SqlApplier applier, InstantSource clock, SqlSubscriptionHolds holds)
    implements SqlLedger {
  private static final String STEPS =
      """
      SELECT position AS key, position, 0 AS number, flow_id, seq, at, coalesce(
        (SELECT octet_length(body) FROM inbox WHERE flow_id = effect.flow_id AND seq = effect.seq),
        (SELECT octet_length(body) FROM typed_archive WHERE flow_id = effect.flow_id AND seq = effect.seq),
        (SELECT octet_length(body) FROM builtin_archived WHERE flow_id = effect.flow_id AND seq = effect.seq)) AS bytes
      FROM effect WHERE %s LIMIT (SELECT ?2)\
      """;

  private static final String AFTER = STEPS.formatted("position > ?1 ORDER BY position");

  private static final String FIRST =
      STEPS.formatted(
          "flow_id = ?1 AND seq > (SELECT coalesce(base_seq, 0) FROM projection WHERE flow_id = ?1) ORDER BY seq");

  private static final String NEWEST =
      """
      SELECT * FROM (SELECT position AS key, position, 0 AS number, flow_id, seq, 0 AS at, 0 AS bytes FROM effect ORDER BY position DESC LIMIT 1) AS applied
      UNION ALL SELECT * FROM (SELECT 0 AS key, 0 AS top, 0 AS number, flow_id, seq, 0 AS at, 0 AS bytes FROM inbox ORDER BY position DESC LIMIT 1) AS accepted\
      """;

  private static final int SEQ_IN_PACKED_STEP = 3;

  private static final Sql DELETE_EVENTS = SqlCuts.delete("inbox", "inbox_log");

  /** An erasure may come to the newest effect, which stays until the erasure's own follows it. */
  private static final Sql DELETE_EFFECTS =
      new Sql(
          SqlCuts.delete("effect", "effect").sqlite()
              + " AND position < (SELECT max(position) FROM effect)",
          SqlCuts.delete("effect", "effect").postgres()
              + " AND position < (SELECT max(position) FROM effect)");

  /** It has no body, so a new subscription must not queue it. */
  private static final String HIDE_LEFT_EFFECT =
      "UPDATE effect SET voided_to = '@erased' WHERE flow_id = ? AND seq = ?";

  private static final String DELETE_LEFT_EFFECT =
      """
      DELETE FROM effect WHERE flow_id = ?1 AND seq <= (SELECT base_seq FROM projection WHERE flow_id = ?1)
        AND position < (SELECT max(position) FROM effect)\
      """;

  private static final String HAS_EVICTED = "SELECT 1 FROM evicted WHERE body <> '' LIMIT 1";

  /** The rows stay, because SQLite's totals count them. */
  private static final String EMPTY_EVICTED =
      """
      UPDATE evicted SET body = '' WHERE body <> '' AND position IN (SELECT position FROM act WHERE flow_id = ? AND seq <= ?)\
      """;

  private static final String LAST_POSITION = "SELECT coalesce(max(position), 0) FROM inbox";

  /**
   * An event that its erasure overtook may be SQLite's last row, whose position must not be given
   * again.
   */
  private static final String KEEP_POSITION =
      """
      UPDATE inbox SET position = ?1 WHERE flow_id = ?2 AND seq = (SELECT seq FROM erasure WHERE flow_id = ?2)
        AND ?1 > (SELECT max(position) FROM inbox)\
      """;

  /** The hashes would confirm a guessed payload. */
  private static final List<String> CLEAR =
      List.of(
          "DELETE FROM projection_data WHERE flow_id = ?",
          "UPDATE projection SET history = NULL, base_history = NULL WHERE flow_id = ?1"
              + " AND last_seq < (SELECT seq FROM erasure WHERE flow_id = ?1)",
          "UPDATE act SET digest = 'sha256:%s' WHERE flow_id = ? AND digest IS NOT NULL"
              .formatted("0".repeat(64)));

  @Override
  public String table() {
    return "inbox";
  }

  @Override
  public int scans() {
    return 1;
  }

  /**
   * READ COMMITTED, because the apply loop may change the same projections all the time. A new
   * subscription takes the same lock.
   */
  @Override
  public <T> T write(Function<Transaction, T> work) {
    return database.writeReadCommitted(tx -> {
      tx.lock("deletion");
      return work.apply(tx);
    });
  }

  @Override
  public List<StoredStep> after(Snapshot view, ScanPosition place, int limit) {
    return view.list(AFTER, SqlCuts::step, place.after(), limit);
  }

  @Override
  public List<StoredStep> first(Snapshot view, FlowId flow, int limit) {
    return view.list(FIRST, SqlCuts::step, flow.value(), limit);
  }

  @Override
  public List<StoredStep> newest(Snapshot view) {
    return view.list(NEWEST, SqlCuts::step);
  }

  @Override
  public Map<FlowId, Prefix> prefixes(Snapshot view, List<FlowId> flows) {
    var bases = BaseTable.findAll(view, flows);
    var erasures = ErasureTable.findAll(view, flows);
    var unhandled = holds.of(view, flows);
    Map<FlowId, Prefix> prefixes = new HashMap<>();
    ProjectionTable.findAll(view, flows)
        .forEach((id, flow) -> {
          var erasure = Optional.ofNullable(erasures.get(id));
          boolean needsKinds = erasure.isEmpty() && flow.standing().equals(FlowType.UNKNOWN_STATE);
          prefixes.put(
              id,
              new Prefix(
                  new Base(
                      id,
                      flow.type(),
                      flow.lastSeq(),
                      flow.standing(),
                      flow.history(),
                      erasure.isPresent()),
                  Optional.ofNullable(bases.get(id)),
                  erasure.map(Erasure::seq).orElse(Long.MAX_VALUE),
                  needsKinds ? ignored -> Optional.of(Hold.By.UNKNOWN_TYPE.hold()) : unhandled));
        });
    return prefixes;
  }

  @Override
  public void delete(Transaction tx, List<Cut> cuts) {
    var ranges = SqlCuts.ranges(cuts);
    var erased =
        cuts.stream()
            .map(Cut::base)
            .filter(base -> base.isErased() && tx.dialect() == Dialect.SQLITE)
            .toList();
    long last = erased.isEmpty() ? 0 : tx.one(LAST_POSITION, row -> row.integer(1));
    if (tx.exists(HAS_EVICTED)) {
      tx.changeEach(
          EMPTY_EVICTED,
          cuts.stream()
              .map(cut -> List.of(cut.base().flowId().value(), cut.base().seq()))
              .toList());
    }
    BaseTable.put(tx, cuts, clock.instant());
    DeletedKindTable.add(tx, cuts);
    tx.changeEach(DELETE_EVENTS, ranges);
    erased.forEach(base -> tx.change(KEEP_POSITION, last, base.flowId().value()));
    SqlCuts.deleteArchived(tx, cuts, SEQ_IN_PACKED_STEP);
    tx.changeEach(DELETE_EFFECTS, ranges);
    cuts.stream()
        .map(Cut::base)
        .filter(Base::isErased)
        .forEach(base -> tx.defer(HIDE_LEFT_EFFECT, base.flowId().value(), base.seq()));
  }

  @Override
  public void clear(Transaction tx, FlowId flow) {
    tx.defer(EMPTY_EVICTED, flow.value(), Long.MAX_VALUE);
    CLEAR.forEach(sql -> tx.defer(sql, flow.value()));
  }

  @Override
  public void beginErasure(FlowId flow) {
    boolean hasMore = !database.read(view -> SqlLateEvents.waiting(view, flow)).isEmpty();
    while (hasMore) {
      Loop.endStepIfClosed();
      hasMore = database.write(tx -> SqlLateEvents.evict(tx, flow, clock.instant()));
    }
  }

  @Override
  public void reopenErasures() {
    for (var flow : database.read(SqlLateEvents::overlooked)) {
      database.write(tx -> {
        ErasureTable.reopen(tx, flow, clock.instant());
        return flow;
      });
    }
  }

  /** The second step begins another erasure, if one follows. */
  @Override
  public boolean finish(FlowId flow) {
    Optional<ApplyEvent.Round> applied =
        database.write(tx -> {
          if (SqlLateEvents.exist(tx, flow)) {
            return Optional.empty();
          }
          ErasureTable.finish(tx, flow, clock.instant());
          var round = applier.apply(tx, List.of(flow), 2);
          tx.defer(DELETE_LEFT_EFFECT, flow.value());
          return Optional.of(round);
        });
    applied.ifPresent(applier::committed);
    return applied.isPresent();
  }
}
