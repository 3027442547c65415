package dev.inorder.consumer.upstream;

import dev.inorder.consumer.apply.Applier.ApplyEvent;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.model.ChangePage.UnhandledEvent;
import dev.inorder.consumer.model.InboxEntry.EventContext;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.Provenance;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.source.OriginStore;
import dev.inorder.consumer.store.KindChangeTable;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.SourceTable;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.upstream.SqlPageIntake.ApplyOnArrival;
import dev.inorder.consumer.upstream.SqlPageIntake.ChainEndCache;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.BehindFlow;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect.Sql;
import dev.inorder.storage.Row;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Stores a fetched page in the inbox and moves the cursor, in one transaction. It also applies and
 * queues each event that is simply its flow's next (decision 0046).
 */
public final class UpstreamStore {
  /** Skips the queries that would find nothing, since an idle reader runs this again and again. */
  private static final String STATE =
      """
      SELECT (SELECT source FROM source WHERE one = 1), from_now, cursor, version, reported,
        (SELECT max(position) FROM act WHERE event_id IS NOT NULL), (SELECT min(flow_id) FROM parked), (%s),
        CASE WHEN erasure_cursor = cursor THEN 0 ELSE 1 END
      FROM upstream ORDER BY one DESC LIMIT 1\
      """
          .formatted(KindChangeTable.LATEST);

  /**
   * An old snapshot keeps a version of the row for every page. The live one is near the end of the
   * index.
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

  /** A shortcut that fails may have waited seconds for a lock, which must not recur per page. */
  private static final Duration WITHOUT_SHORTCUT = Duration.ofMinutes(1);

  /** An operator's action or a failing handler is reported this much later at most. */
  private static final Duration STATE_TRUSTED = Duration.ofMillis(250);

  private final Database database;
  private final SqlInbox inbox;
  private final InstantSource clock;
  private final Supplier<List<UnhandledEvent>> unhandled;
  private final String identity;
  private final String place;
  private final Optional<ApplyOnArrival> shortcut;

  /** The state after the last page, if only the cursor has changed. */
  private Optional<State> next = Optional.empty();

  private long readAt;
  private long shortcutFrom = System.nanoTime();
  private final ChainEndCache chains = new ChainEndCache();

  /**
   * Prepares to read into an inbox.
   *
   * @param place its schema or file, for messages
   * @param unhandled finds the flows that a subscription is not handling
   * @param shortcut empty if events are applied only on request
   */
  public UpstreamStore(
      SqlInbox inbox,
      String place,
      Supplier<List<UnhandledEvent>> unhandled,
      Optional<ApplyOnArrival> shortcut) {
    this.shortcut = shortcut;
    this.database = inbox.database();
    this.inbox = inbox;
    this.clock = inbox.clock();
    this.unhandled = unhandled;
    this.identity = database.identity();
    this.place = place;
  }

  private record Stored(
      Optional<SourceId> source,
      Optional<Definition.From> from,
      String cursor,
      long version,
      long reported,
      long lastAction,
      boolean hasParked,
      long kindChange,
      boolean mayLackErasures) {
    static Stored read(Row row) {
      return new Stored(
          row.optionalText(1).map(SourceId::new),
          LeaseStore.readFrom(row),
          row.text(3),
          row.integer(4),
          row.integer(5),
          row.integer(6),
          row.optionalText(7).isPresent(),
          row.integer(8),
          row.flag(9));
    }
  }

  LeaseStore leases() {
    return new LeaseStore(database);
  }

  /** What the next fetch starts from. */
  public State state(Scope scope) {
    var known = next.filter(ignored -> System.nanoTime() - readAt < STATE_TRUSTED.toNanos());
    next = Optional.empty();
    return known.orElseGet(() -> readState(scope));
  }

  private State readState(Scope scope) {
    readAt = System.nanoTime();
    var notHandled = unhandled.get();
    return database.read(view -> {
      var own = view.one(STATE, Stored::read);
      var now = clock.instant();
      var parked =
          own.hasParked
              ? ParkedTable.list(view, scope.after(), FeedLimits.REPORTED_FLOWS + 1)
              : List.<ParkedFlow>of();
      return new State(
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
          own.hasParked ? ParkedTable.due(view, now, FeedLimits.FLOWS_BY_SEQ) : List.of());
    });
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
      return store(request, page, from, shortcut.map(ApplyOnArrival::forPage));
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
      Feed.Fetch request, Feed.Page page, Definition.From from, Optional<ApplyOnArrival> taken) {
    var state = request.state();
    chains.continueAt(state.version());
    var intake =
        database.write(tx -> {
          tx.reusePlans();
          var survey = SqlPageSurvey.later(tx, page.entries());
          if (!moveCursor(tx, state, page, from)) {
            return Optional.<SqlPageIntake>empty();
          }
          if (!state.source().equals(Optional.of(page.source()))) {
            OriginStore.settle(tx, page.source(), clock.instant());
            SourceTable.require(
                tx, new Provenance(Optional.of(page.source()), Optional.empty(), Map.of()));
          }
          var each =
              new SqlPageIntake(
                  tx, survey.get(), chains, state.from().orElse(from), clock.instant());
          each.store(request.flows(), page, inbox, taken);
          return Optional.of(each);
        });
    intake.ifPresent(stored -> chains.remember(state.version() + 1, stored.links()));
    next =
        intake
            .filter(stored ->
                stored.isAllApplied(page) && !page.hasForgotten() && !page.coversStoredTypes())
            .flatMap(ignored -> state.movedTo(page.cursor()));
    return intake.map(SqlPageIntake::kept);
  }

  /** A producer that was restored, or has forgotten this reader, hears of every action again. */
  private static boolean moveCursor(
      Transaction tx, State state, Feed.Page page, Definition.From from) {
    long reported =
        page.hasForgotten()
            ? 0
            : state.actions().isEmpty() ? -1 : state.actions().getLast().position();
    // A page without a bookmark is from release 0.3, which knows no past types.
    boolean keepsPastTypes = page.bookmark().isPresent() && !page.hasForgotten();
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

  /**
   * One snapshot of the inbox.
   *
   * @param consumer the identity of its database
   * @param place its schema or file
   * @param from empty until the first page is stored
   * @param kindChange see {@link KindChangeTable#LATEST}
   * @param mayLackErasures whether the cursor may have passed those of a dropped type
   * @param actions the operator actions that the producer has yet to hear of
   * @param due the parked flows whose backoff is over
   */
  public record State(
      String consumer,
      String place,
      Optional<SourceId> source,
      Optional<Definition.From> from,
      String cursor,
      long version,
      long kindChange,
      boolean mayLackErasures,
      Report report,
      List<OperatorAction> actions,
      List<ParkedFlow> due) {
    State with(List<OperatorAction> fewer) {
      return new State(
          consumer,
          place,
          source,
          from,
          cursor,
          version,
          kindChange,
          mayLackErasures,
          report,
          fewer,
          due);
    }

    /** The state after a page that was wholly applied; empty if it could differ in more. */
    Optional<State> movedTo(String next) {
      boolean isPlain =
          from.isPresent() && report.isWhole() && report.behind.isEmpty() && actions.isEmpty();
      return isPlain
          ? Optional.of(
              new State(
                  consumer,
                  place,
                  source,
                  from,
                  next,
                  version + 1,
                  kindChange,
                  mayLackErasures,
                  report,
                  actions,
                  due))
          : Optional.empty();
    }
  }

  /** The flows to report on: as many as fit after an ID, and some others by name. */
  public record Scope(Optional<FlowId> after, Collection<FlowId> named) {}

  /**
   * The flows of a scope that are behind the cursor.
   *
   * @param through the end of the range of IDs; empty if it has none
   * @param behind all in the range, those that are merely unhandled last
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

  /** What became of a page's events, and the flows that are parked for a new reason. */
  public record StoredPage(
      List<ReceiveOutcome> outcomes,
      Map<EventId, EventContext> contexts,
      Set<Event> voided,
      List<ParkedFlow> parked,
      Optional<AppliedOnArrival> applied) {}

  /** What was applied and queued together with a page. */
  public record AppliedOnArrival(ApplyEvent.Round round, List<QueueStore.CaughtUp> caughtUp) {}
}
