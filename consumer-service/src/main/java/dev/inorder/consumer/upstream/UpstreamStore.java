package dev.inorder.consumer.upstream;

import dev.inorder.consumer.continuity.KindChangeTable;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.UnhandledEvent;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stores a fetched page in the inbox and moves the cursor, in one transaction. It tries {@link
 * SqlFastPage} first, and leaves every other page to {@link SqlPageIntake}.
 */
public final class UpstreamStore {
  /** This also says which further queries would find nothing, which spares an idle reader them. */
  private static final String STATE =
      """
      SELECT (SELECT source FROM source WHERE one = 1) AS source, from_now, cursor, version, reported,
        (SELECT max(position) FROM act WHERE event_id IS NOT NULL) AS last_action,
        (SELECT min(flow_id) FROM parked) AS first_parked, (%s) AS kind_change,
        CASE WHEN erasure_cursor = cursor THEN 0 ELSE 1 END AS may_lack_erasures
      FROM upstream ORDER BY one DESC LIMIT 1\
      """
          .formatted(KindChangeTable.LATEST);

  /** An operator's action or a failing handler is reported this much later at most. */
  private static final Duration STATE_TRUSTED = Duration.ofMillis(250);

  private final Database database;
  private final SqlInbox inbox;
  private final InstantSource clock;
  private final Supplier<List<UnhandledEvent>> unhandled;
  private final String identity;
  private final String place;
  private final Optional<SqlFastPage> fast;

  /** The state after the last page, if only the cursor has changed. */
  private Optional<InboxSnapshot> next = Optional.empty();

  private long readAt;
  private final SqlFlowEnds ends = new SqlFlowEnds();

  /**
   * Prepares to read into an inbox.
   *
   * @param place its schema or file, for messages
   * @param unhandled finds the flows that a subscription is not handling
   * @param fast empty if {@code CONSUMER_APPLY} is manual
   */
  public UpstreamStore(
      SqlInbox inbox,
      String place,
      Supplier<List<UnhandledEvent>> unhandled,
      Optional<SqlFastPage> fast) {
    this.fast = fast;
    this.database = inbox.database();
    this.inbox = inbox;
    this.clock = inbox.clock();
    this.unhandled = unhandled;
    this.identity = database.identity();
    this.place = place;
  }

  LeaseStore leases() {
    return new LeaseStore(database);
  }

  /** What the next fetch starts from. */
  public InboxSnapshot state(Scope scope) {
    var known = next.filter(ignored -> System.nanoTime() - readAt < STATE_TRUSTED.toNanos());
    next = Optional.empty();
    return known.orElseGet(() -> readState(scope));
  }

  private InboxSnapshot readState(Scope scope) {
    readAt = System.nanoTime();
    var notHandled = unhandled.get();
    return database.read(view -> {
      var own = view.one(STATE, CursorRow::read);
      var parked =
          own.hasParked
              ? ParkedTable.list(view, scope.after(), FeedLimits.REPORTED_FLOWS + 1)
              : List.<ParkedFlow>of();
      return new InboxSnapshot(
          identity,
          place,
          own.source,
          own.from,
          own.cursor,
          own.version,
          own.kindChange,
          own.mayLackErasures,
          SqlReport.of(view, scope, parked, notHandled),
          own.lastAction > own.reported
              ? OperatorActionTable.onEvents(view, own.reported + 1, FeedLimits.DECISIONS)
              : List.of(),
          own.hasParked
              ? ParkedTable.due(view, clock.instant(), FeedLimits.FLOWS_BY_SEQ)
              : List.of());
    });
  }

  private record CursorRow(
      Optional<SourceId> source,
      Optional<Definition.From> from,
      String cursor,
      long version,
      long reported,
      long lastAction,
      boolean hasParked,
      long kindChange,
      boolean mayLackErasures) {
    static CursorRow read(Row row) {
      return new CursorRow(
          row.optionalText("source").map(SourceId::new),
          LeaseStore.readFrom(row),
          row.text("cursor"),
          row.integer("version"),
          row.integer("reported"),
          row.integer("last_action"),
          row.optionalText("first_parked").isPresent(),
          row.integer("kind_change"),
          row.flag("may_lack_erasures"));
    }
  }

  /**
   * Stores a page's events together with its cursor, or nothing if another process or an operator
   * has changed the state since.
   */
  public Optional<StoredPage> keep(Feed.Fetch request, Feed.Page page, Definition.From from) {
    var state = request.state();
    var move = new SqlCursorMove(state, page, from);
    ends.continueAt(state.version());
    Supplier<Optional<StoredPage>> general =
        () -> database.write(tx -> store(tx, move, request.flows()));
    var stored =
        fast.isPresent() && request.flows().isEmpty()
            ? fast.get().store(move, general)
            : general.get();
    stored.ifPresent(each -> ends.remember(state.version() + 1, each.ends()));
    next =
        stored
            .flatMap(StoredPage::applied)
            .filter(ignored -> !page.hasForgotten() && !page.coversStoredTypes())
            .flatMap(ignored -> state.movedTo(page.cursor()));
    return stored;
  }

  private Optional<StoredPage> store(
      Transaction tx, SqlCursorMove move, List<ParkedFlow> requested) {
    tx.reusePlans();
    if (!move.write(tx)) {
      return Optional.empty();
    }
    var page = move.page();
    if (!move.isFromKnownSource()) {
      OriginStore.settle(tx, page.source(), clock.instant());
      SourceTable.require(tx, Optional.of(page.source()));
    }
    var from = move.state().from().orElse(move.from());
    return Optional.of(new SqlPageIntake(tx, inbox, ends).store(requested, page, from));
  }

  /** The flows to report on: as many as fit after an ID, and some others by name. */
  public record Scope(Optional<FlowId> after, Collection<FlowId> named) {}

  /**
   * The flows of a scope that are behind.
   *
   * @param through the end of the range of IDs; empty if it has none
   * @param behind all in the range; those that are applied but not handled come last
   * @param named those among the flows that the scope names
   */
  public record Report(
      Optional<FlowId> after,
      Optional<FlowId> through,
      List<BehindFlow> behind,
      Map<FlowId, BehindFlow> named,
      long stalledFlows) {
    boolean isWhole() {
      return after.isEmpty() && through.isEmpty();
    }
  }
}
