package dev.inorder.consumer.upstream;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.continuity.KindChangeTable;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.UnhandledEvent;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stores a fetched page in the inbox and moves the cursor, in one transaction. It also applies and
 * queues each event that is simply its flow's next (decision 0046).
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

  /**
   * While any long transaction is open, PostgreSQL keeps a dead version of this row for each page.
   * Reading the index backwards finds the live one without visiting them all.
   */
  private static final Sql MOVE =
      Sql.on(
          """
          UPDATE upstream SET cursor = ?1, version = version + 1, from_now = coalesce(from_now, ?2), lag = ?3,
            reported = CASE WHEN ?4 < 0 THEN reported ELSE ?4 END,
            erasure_cursor = CASE WHEN ?7 = 1 OR (?8 = 1 AND erasure_cursor = cursor) THEN ?1 ELSE '' END
          WHERE cursor = ?5 AND version = ?6%s\
          """,
          "", " AND ctid = (SELECT ctid FROM upstream ORDER BY one DESC LIMIT 1)");

  /**
   * Applying on arrival, the shortcut, may fail after waiting seconds for a lock. It is then left
   * out for this long, so that not every page waits.
   */
  private static final Duration WITHOUT_SHORTCUT = Duration.ofMinutes(1);

  /** An operator's action or a failing handler is reported this much later at most. */
  private static final Duration STATE_TRUSTED = Duration.ofMillis(250);

  private final Database database;
  private final SqlInbox inbox;
  private final InstantSource clock;
  private final Supplier<List<UnhandledEvent>> unhandled;
  private final String identity;
  private final String place;
  private final Optional<SqlApplyOnArrival> shortcut;

  /** The state after the last page, if only the cursor has changed. */
  private Optional<InboxSnapshot> next = Optional.empty();

  private long readAt;
  private long shortcutFrom = System.nanoTime();
  private final SqlFlowEnds ends = new SqlFlowEnds();

  /**
   * Prepares to read into an inbox.
   *
   * @param place its schema or file, for messages
   * @param unhandled finds the flows that a subscription is not handling
   * @param shortcut empty if {@code CONSUMER_APPLY} is manual
   */
  public UpstreamStore(
      SqlInbox inbox,
      String place,
      Supplier<List<UnhandledEvent>> unhandled,
      Optional<SqlApplyOnArrival> shortcut) {
    this.shortcut = shortcut;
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
    if (shortcut.isEmpty() || page.entries().isEmpty() || System.nanoTime() - shortcutFrom < 0) {
      return store(request, page, from, Optional.empty());
    }
    try {
      return store(request, page, from, shortcut.map(SqlApplyOnArrival::forPage));
    } catch (CommitUnknown e) {
      throw e;
    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
      // One flow must not stop the cursor. The apply loop isolates it.
      var kept = store(request, page, from, Optional.empty());
      shortcutFrom = System.nanoTime() + WITHOUT_SHORTCUT.toNanos();
      shortcut.get().failures().accept(e);
      return kept;
    }
  }

  private Optional<StoredPage> store(
      Feed.Fetch request, Feed.Page page, Definition.From from, Optional<SqlApplyOnArrival> taken) {
    var state = request.state();
    ends.continueAt(state.version());
    var written =
        database.write(tx -> {
          tx.reusePlans();
          var survey = SqlPageSurvey.later(tx, page.entries());
          if (!moveCursor(tx, state, page, from)) {
            return Optional.<Supplier<StoredPage>>empty();
          }
          if (!state.source().equals(Optional.of(page.source()))) {
            OriginStore.settle(tx, page.source(), clock.instant());
            SourceTable.require(tx, Optional.of(page.source()));
          }
          return Optional.of(
              new SqlPageIntake(tx, inbox, ends, taken)
                  .store(request.flows(), page, survey.get(), state.from().orElse(from)));
        });
    var stored = written.map(Supplier::get);
    stored.ifPresent(each -> ends.remember(state.version() + 1, each.ends()));
    next =
        stored
            .flatMap(StoredPage::applied)
            .filter(applied -> applied.round().applied().size() == page.entries().size())
            .filter(ignored -> !page.hasForgotten() && !page.coversStoredTypes())
            .flatMap(ignored -> state.movedTo(page.cursor()));
    return stored;
  }

  /** A producer that was restored, or has forgotten this reader, hears of every action again. */
  private static boolean moveCursor(
      Transaction tx, InboxSnapshot state, Feed.Page page, Definition.From from) {
    long reported =
        page.hasForgotten()
            ? 0
            : state.actions().isEmpty() ? -1 : state.actions().getLast().position();
    // A producer that does not know the reader's dropped types has left out their erasures.
    boolean keepsPastTypes = !page.isFromRelease03() && !page.hasForgotten();
    return tx.change(
            MOVE.in(tx),
            page.cursor(),
            from == Definition.From.NOW,
            page.lag(),
            reported,
            state.cursor(),
            state.version(),
            page.coversStoredTypes(),
            keepsPastTypes)
        == 1;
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

  /** What was applied and queued together with a page. */
  public record AppliedOnArrival(ApplyEvent.Round round, List<QueueStore.CaughtUp> caughtUp) {}
}
