package dev.inorder.consumer.upstream;

import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.consumer.inspect.Overview;
import dev.inorder.consumer.progress.Unhandled;
import dev.inorder.consumer.recovery.OperatorActionTable;
import dev.inorder.consumer.source.Provenance;
import dev.inorder.consumer.source.SourceTable;
import dev.inorder.consumer.source.SqlOrigin;
import dev.inorder.consumer.subscription.Definition;
import dev.inorder.consumer.upstream.parking.Parked;
import dev.inorder.consumer.upstream.parking.ParkedTable;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The table {@code upstream}, and the transaction that moves its cursor. */
public final class SqlUpstreamInbox implements UpstreamInbox {
  private static final String SQLITE_NOW = "CAST(unixepoch('subsec') * 1000 AS INTEGER)";
  private static final String POSTGRES_NOW =
      "CAST(date_part('epoch', clock_timestamp()) * 1000 AS bigint)";

  /** Skips the queries that would find nothing, since an idle reader runs this again and again. */
  private static final String STATE =
      """
      SELECT (SELECT source FROM source WHERE one = 1), from_now, cursor, version, reported,
        (SELECT max(position) FROM act WHERE event_id IS NOT NULL), (SELECT min(flow_id) FROM parked)
      FROM upstream\
      """;

  /** No lease is this long, so one that ends later is from before a backward step of the clock. */
  private static final String FARTHEST = "%1$s + 20000";

  /** A lease may lapse for some seconds during a slow fetch or a takeover. */
  private static final Sql IS_FETCHED =
      Sql.on("lease_until BETWEEN %1$s - 10000 AND " + FARTHEST, SQLITE_NOW, POSTGRES_NOW);

  private static final String STATUS_WITH =
      """
      SELECT (SELECT source FROM source WHERE one = 1), from_now, contact_at, lag, error, error_since, %s,
        (SELECT count(*) FROM (SELECT 1 FROM stall WHERE reason > '' LIMIT %d) AS blocked), %%s
      FROM upstream\
      """
          .formatted(ParkedTable.STALLED, Overview.COUNTED_UP_TO);

  private static final Sql STATUS = Sql.on(STATUS_WITH, IS_FETCHED.sqlite(), IS_FETCHED.postgres());

  private static final String MOVE =
      """
      UPDATE upstream SET cursor = ?1, version = version + 1, from_now = coalesce(from_now, ?2), lag = ?3,
        reported = CASE WHEN ?4 < 0 THEN reported ELSE ?4 END
      WHERE cursor = ?5 AND version = ?6\
      """;

  private static final Sql LEASE =
      Sql.on(
          """
          UPDATE upstream SET lease_owner = ?1, lease_until = %1$s + ?2, error = ?4, error_since = CAST(?5 AS bigint),
            contact_at = coalesce(CAST(?6 AS bigint), contact_at), lag = coalesce(CAST(?7 AS bigint), lag)
          WHERE lease_owner = ?1 OR lease_until <= %1$s OR ?3 = 1 OR lease_until > \
          """
              + FARTHEST,
          SQLITE_NOW,
          POSTGRES_NOW);

  private static final Sql IS_LEASED =
      Sql.on(
          "SELECT 1 FROM upstream WHERE lease_owner <> ? AND lease_until BETWEEN %1$s + 1 AND "
              + FARTHEST,
          SQLITE_NOW,
          POSTGRES_NOW);

  /** A shortcut that fails may have waited seconds for a lock, which must not recur per page. */
  private static final Duration WITHOUT_SHORTCUT = Duration.ofMinutes(1);

  /** An operator's action or a failing handler is reported this much later at most. */
  private static final Duration STATE_TRUSTED = Duration.ofMillis(250);

  private final Database database;
  private final SqlInbox inbox;
  private final InstantSource clock;
  private final Supplier<List<Unhandled>> unhandled;
  private final String identity;
  private final String place;
  private final Optional<SqlShortcut> shortcut;

  /** The state after the last page, if only the cursor has changed. */
  private Optional<State> next = Optional.empty();

  private long readAt;
  private long shortcutFrom = System.nanoTime();
  private final Chains chains = new Chains();

  /**
   * Prepares to read into an inbox.
   *
   * @param place its schema or file, for messages
   * @param unhandled finds the flows that a subscription is not handling
   * @param shortcut empty if events are applied only on request
   */
  public SqlUpstreamInbox(
      SqlInbox inbox,
      String place,
      Supplier<List<Unhandled>> unhandled,
      Optional<SqlShortcut> shortcut) {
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
      boolean hasParked) {
    static Stored read(Row row) {
      return new Stored(
          row.optionalText(1).map(SourceId::new),
          readFrom(row),
          row.text(3),
          row.integer(4),
          row.integer(5),
          row.integer(6),
          row.optionalText(7).isPresent());
    }
  }

  @Override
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
              : List.<Parked>of();
      return new State(
          identity,
          place,
          own.source,
          own.from,
          own.cursor,
          own.version,
          SqlReport.of(view, scope, parked, notHandled),
          own.lastAction > own.reported
              ? OperatorActionTable.onEvents(view, own.reported + 1, FeedLimits.DECISIONS)
              : List.of(),
          own.hasParked ? ParkedTable.due(view, now, FeedLimits.FLOWS_BY_SEQ) : List.of());
    });
  }

  @Override
  public Optional<Kept> keep(Feed.Fetch request, Feed.Page page, Definition.From from) {
    if (shortcut.isEmpty() || page.entries().isEmpty() || System.nanoTime() - shortcutFrom < 0) {
      return store(request, page, from, Optional.empty());
    }
    try {
      return store(request, page, from, shortcut.map(SqlShortcut::forPage));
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

  private Optional<Kept> store(
      Feed.Fetch request, Feed.Page page, Definition.From from, Optional<SqlShortcut> taken) {
    var state = request.state();
    chains.continueAt(state.version());
    var intake =
        database.write(tx -> {
          if (!moveCursor(tx, state, page, from)) {
            return Optional.<SqlIntake>empty();
          }
          if (!state.source().equals(Optional.of(page.source()))) {
            SqlOrigin.settle(tx, page.source(), clock.instant());
            SourceTable.require(
                tx, new Provenance(Optional.of(page.source()), Optional.empty(), Map.of()));
          }
          var each = new SqlIntake(tx, chains, state.from().orElse(from), clock.instant());
          each.store(request.flows(), page, inbox, taken);
          return Optional.of(each);
        });
    intake.ifPresent(stored -> chains.remember(state.version() + 1, stored.links()));
    next =
        intake
            .filter(stored -> stored.isAllApplied(page) && !page.hasForgotten())
            .flatMap(ignored -> state.movedTo(page.cursor()));
    return intake.map(SqlIntake::kept);
  }

  /** A producer that was restored, or has forgotten this reader, hears of every action again. */
  private static boolean moveCursor(
      Transaction tx, State state, Feed.Page page, Definition.From from) {
    long reported =
        page.hasForgotten()
            ? 0
            : state.actions().isEmpty() ? -1 : state.actions().getLast().position();
    return tx.change(
            MOVE,
            page.cursor(),
            from == Definition.From.NOW,
            page.lag(),
            reported,
            state.cursor(),
            state.version())
        == 1;
  }

  @Override
  public boolean lease(Lease lease, Contact contact) {
    return database.writeReadCommitted(tx ->
        tx.change(
                LEASE.in(tx),
                lease.owner(),
                lease.duration().toMillis(),
                lease.isForced(),
                contact.failure().map(Failure::message),
                contact.failure().map(failure -> failure.since().toEpochMilli()),
                contact.at().map(Instant::toEpochMilli),
                contact.at().map(ignored -> contact.lag()))
            == 1);
  }

  @Override
  public boolean isLeased(String owner) {
    return database.poll(view -> view.exists(IS_LEASED.in(view), owner), ignored -> false);
  }

  @Override
  public Status status() {
    return database.poll(
        view -> view.one(STATUS.in(view), SqlUpstreamInbox::status), ignored -> false);
  }

  private static Status status(Row row) {
    var failure =
        row.optionalText(5).map(message -> new Failure(message, row.time(6).orElseThrow()));
    return new Status(
        row.optionalText(1).map(SourceId::new),
        readFrom(row),
        new Contact(row.time(3), row.integer(4), failure),
        row.integer(7),
        row.integer(8),
        row.flag(9));
  }

  private static Optional<Definition.From> readFrom(Row row) {
    return row.optionalText(2)
        .map(flag -> flag.equals("1") ? Definition.From.NOW : Definition.From.BEGINNING);
  }
}
