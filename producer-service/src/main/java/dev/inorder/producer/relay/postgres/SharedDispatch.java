package dev.inorder.producer.relay.postgres;

import dev.inorder.event.FlowId;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.kit.service.IdleBackoff;
import dev.inorder.kit.service.Signal;
import dev.inorder.producer.continuity.LateCommit;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.ClaimOrder;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.Dispatch.ReportResult;
import dev.inorder.producer.relay.DispatchPolicy;
import dev.inorder.producer.relay.DispatchPolicy.Outcome;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts;
import dev.inorder.producer.relay.FlowReceipts;
import dev.inorder.producer.relay.Leases.Leased;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.relay.postgres.DispatchTables.Seen;
import dev.inorder.producer.relay.postgres.LeaseTable.LeaseId;
import dev.inorder.producer.relay.postgres.TurnTable.Turn;
import dev.inorder.producer.store.QuarantineTable;
import dev.inorder.storage.Database;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * Dispatch on PostgreSQL. Any replica may serve any claim or report: each is one transaction on the
 * {@link DispatchTables}.
 */
public final class SharedDispatch implements Dispatch {
  private static final String QUARANTINED_FLOWS =
      "SELECT count(DISTINCT flow_id) FROM quarantine WHERE holds = 1";

  /**
   * So many let a new relay's first claim return events, unless there are several pages of them.
   */
  private static final int QUEUEING_STEPS = 3;

  private final Database database;
  private final InstantSource clock;
  private final Duration lease;
  private final Signal happened = new Signal();

  /** How often a waiting claim checks for what other processes have committed. */
  private final IdleBackoff polling =
      new IdleBackoff(Duration.ofMillis(20), Duration.ofMillis(500));

  /** Used only under the schedule's lock. */
  private final ClaimOrder fairness = new ClaimOrder();

  private volatile boolean closed;

  /**
   * Starts to dispatch.
   *
   * @param clock the server's, so that all replicas agree when a lease expires
   * @param lease how long a claim holds that is not reported
   */
  public SharedDispatch(Database database, InstantSource clock, Duration lease) {
    this.database = database;
    this.clock = clock;
    this.lease = lease;
    change(schedule -> {
      schedule.noteAsked();
      return schedule.close();
    });
  }

  private record Claimed(
      LeaseId id,
      List<OutboxEntry> entries,
      Optional<LateCommit> late,
      Seen seen,
      boolean isQueueing) {}

  @Override
  public void committed() {
    happened.raise();
  }

  @Override
  public Claim claim(int most, Duration patience) throws InterruptedException {
    long last = happened.last();
    var claimed = change(schedule -> claim(schedule, most));
    for (int step = 0; claimed.isQueueing && step < QUEUEING_STEPS; step++) {
      claimed = change(schedule -> claim(schedule, most));
    }
    if (claimed.entries.isEmpty()) {
      awaitNews(last, claimed.seen, patience);
    } else {
      polling.reset();
    }
    return new Claim(claimed.id.text(), lease, claimed.entries, !closed, claimed.late);
  }

  private Claimed claim(DispatchTables schedule, int limit) {
    var id = LeaseId.until(schedule.now.plus(lease));
    var claim = new SharedClaim(schedule, id, limit);
    settlement(schedule).expireLeases();
    if (schedule.prepareClaim()) {
      fairness.fill(claim);
    }
    var entries = claim.finish();
    schedule.noteAsked();
    return new Claimed(
        id, entries, claim.noteLateCommit(), schedule.close(), schedule.isQueueing());
  }

  @Override
  public ReportResult report(Report report) {
    // An operator can deliver a single event without a claim.
    for (int step = 0; step <= QUEUEING_STEPS; step++) {
      var reported = change(schedule -> report(schedule, report));
      if (reported.isPresent()) {
        happened.raise();
        return reported.get();
      }
    }
    throw new StorageUnavailable(
        "the events from the time without a relay are not queued yet; try again, or keep a relay running");
  }

  private static Optional<ReportResult> report(DispatchTables schedule, Report report) {
    if (!schedule.queueAll()) {
      return Optional.empty();
    }
    var kept = SqlOutbox.keep(schedule.tx, report.receipts(), schedule.now);
    settlement(schedule).expireLeases();
    settlement(schedule).report(report, kept);
    schedule.noteReport(report);
    schedule.close();
    var claim = report.claim().flatMap(LeaseId::parse);
    return Optional.of(
        new ReportResult(claim.filter(id -> id.isOver(schedule.now)).isPresent(), kept));
  }

  @Override
  public void sendAgain(Set<FlowId> flows) {
    change(schedule -> {
      settlement(schedule).recall(flows);
      return schedule.close();
    });
    happened.raise();
  }

  @Override
  public DeliveryStatus delivery(FlowId flow) {
    var now = clock.instant();
    return database.read(view -> {
      var state = DispatchState.find(view);
      var turn = TurnTable.find(view, flow).orElseGet(() -> new Turn(flow, now, RetryCounts.NONE));
      int attempts =
          turn.retries().attempts() + (LeaseTable.hasFlow(view, state.leases(), flow) ? 1 : 0);
      // A quarantined flow has no turn.
      long refusals =
          QuarantineTable.findFirst(view, flow).map(FlowReport.Quarantined::refusals).orElse(0L);
      return new DeliveryStatus(
          Math.toIntExact(Math.max(attempts, refusals)),
          turn.inFlight() > 0 && turn.readyAt().isAfter(now),
          silentSince(state, now),
          state.failure());
    });
  }

  @Override
  public Optional<String> failure() {
    return database.read(DispatchState::find).failure();
  }

  @Override
  public Optional<Instant> silentSince() {
    return silentSince(database.read(DispatchState::find), clock.instant());
  }

  @Override
  public int quarantinedFlows() {
    return database.read(
        view -> view.one(QUARANTINED_FLOWS, row -> Math.toIntExact(row.integer(1))));
  }

  @Override
  public void close() {
    closed = true;
    happened.raise();
  }

  private static Optional<Instant> silentSince(DispatchState state, Instant now) {
    return Optional.of(state.askedAt()).filter(asked -> Elapsed.exceeds(SILENCE, asked, now));
  }

  private static Settlement settlement(DispatchTables schedule) {
    return new Settlement(schedule, new DispatchPolicy(schedule.now, ThreadLocalRandom.current()));
  }

  private <T> T change(Function<DispatchTables, T> work) {
    var now = clock.instant();
    return database.writeReadCommitted(tx -> work.apply(new DispatchTables(tx, now, lease)));
  }

  /** Waits until something happens here or in another process, or a lease or a backoff ends. */
  private void awaitNews(long last, Seen seen, Duration patience) throws InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    var left = patience;
    while (!closed && left.isPositive() && happened.last() == last) {
      var now = clock.instant();
      var untilDue = seen.next().map(next -> Duration.between(now, next)).orElse(left);
      if (!untilDue.isPositive()) {
        return;
      }
      happened.awaitAfter(last, Collections.min(List.of(left, untilDue, polling.interval())));
      if (happened.last() == last && seen.hasNews(database)) {
        polling.reset();
        return;
      }
      left = Duration.ofNanos(end - System.nanoTime());
    }
  }

  /**
   * Reads the turns of flows on PostgreSQL, asks {@link DispatchPolicy}, and writes its outcomes.
   */
  record Settlement(DispatchTables schedule, DispatchPolicy policy) {
    void expireLeases() {
      for (var claim :
          schedule.leases.expired(schedule.isClockSetBack() ? Instant.MAX : schedule.now)) {
        var flows = schedule.leases.end(claim).stream().map(Leased::flow).distinct().toList();
        settle(flows, turn -> policy.afterExpiry(turn.retries()));
      }
    }

    void report(Report report, Outbox.StoredReceipts kept) {
      var leased = report.claim().map(schedule.leases::end).orElseGet(List::of);
      var flows = FlowReceipts.of(report, kept, leased);
      schedule.leases.markDeferred(
          flows.values().stream().flatMap(receipts -> receipts.deferred().stream()).toList());
      settle(flows.keySet(), turn -> decide(turn, Objects.requireNonNull(flows.get(turn.flow()))));
    }

    void recall(Set<FlowId> flows) {
      settle(flows, turn -> policy.afterRelease(turn.retries()));
    }

    private Outcome decide(Turn turn, FlowReceipts receipts) {
      return policy.afterReport(
          turn.retries(),
          receipts,
          entry ->
              entry.seq() <= turn.sentThrough()
                  && !entry.accepted()
                  && !receipts.accepted().contains(entry));
    }

    private void settle(Collection<FlowId> flows, Function<Turn, Outcome> decision) {
      var stored = schedule.turns.findAll(flows);
      List<Turn> next = new ArrayList<>();
      for (var flow : flows) {
        var turn = stored.getOrDefault(flow, new Turn(flow, schedule.now, RetryCounts.NONE));
        var outcome = decision.apply(turn);
        var retries = outcome.retries();
        switch (outcome) {
          // A flow without a turn has nothing else behind the cursor, so it needs none.
          case DispatchPolicy.Unchanged ignored when !stored.containsKey(flow) -> {}
          case DispatchPolicy.Accepted ignored when !stored.containsKey(flow) -> {}
          case DispatchPolicy.Unchanged ignored ->
              next.add(
                  new Turn(flow, turn.readyAt(), retries, turn.inFlight(), turn.sentThrough()));
          case DispatchPolicy.Accepted ignored -> next.add(schedule.next(flow, retries));
          case DispatchPolicy.Ready ignored -> next.add(schedule.next(flow, retries));
          case DispatchPolicy.InFlight(var ignored, var until, var events, long seq) ->
              next.add(new Turn(flow, until, retries, 0, seq));
          case DispatchPolicy.BackingOff(var ignored, var until) ->
              next.add(new Turn(flow, until, retries));
        }
      }
      schedule.turns.settle(next, schedule.now);
    }
  }
}
