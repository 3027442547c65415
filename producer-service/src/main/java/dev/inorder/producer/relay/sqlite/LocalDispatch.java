package dev.inorder.producer.relay.sqlite;

import dev.inorder.event.FlowId;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.kit.service.Signal;
import dev.inorder.kit.service.SteadyClock;
import dev.inorder.producer.model.FlowSituation.DeliveryStatus;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.Dispatch.ReportResult;
import dev.inorder.producer.relay.DispatchPolicy;
import dev.inorder.producer.relay.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** Dispatch on SQLite. One process owns the file, so leases and backoffs stay in memory. */
public final class LocalDispatch implements Dispatch {
  private final Outbox outbox;
  private final Object lock = new Object();
  private final InstantSource clock;

  /** Leases and pauses end by it. */
  private final SteadyClock time;

  private final Duration lease;
  private final RandomGenerator random;
  private final FlowTurns turns = new FlowTurns();
  private final OutboxScan scan;
  private final Signal happened = new Signal();
  private int asking;
  private Instant lastAsked;
  private Optional<String> failure = Optional.empty();
  private volatile boolean closed;

  /**
   * Starts at the first event that is not accepted.
   *
   * @param lease how long a claim holds that is not reported
   */
  public LocalDispatch(Outbox outbox, InstantSource clock, RandomGenerator random, Duration lease) {
    this.outbox = outbox;
    this.clock = clock;
    this.time = new SteadyClock(clock);
    this.lease = lease;
    this.random = random;
    this.scan = new OutboxScan(outbox, turns);
    this.lastAsked = clock.instant();
    turns.quarantine(Set.copyOf(outbox.quarantinedFlows()));
  }

  @Override
  public void committed() {
    happened.raise();
  }

  @Override
  public Claim claim(int most, Duration patience) throws InterruptedException {
    long seen = happened.last();
    var claim = UUID.randomUUID().toString();
    var entries = claimNow(claim, most);
    if (entries.isEmpty() && !closed) {
      ask(1);
      try {
        happened.awaitAfter(seen, untilNext(patience));
      } finally {
        ask(-1);
      }
    }
    return new Claim(claim, lease, entries, !closed);
  }

  @Override
  public ReportResult report(Report report) {
    var policy = policy();
    var kept = outbox.keep(report.receipts(), clock.instant());
    try {
      return settle(report, kept, policy);
    } finally {
      happened.raise();
    }
  }

  @Override
  public void sendAgain(Set<FlowId> flows) {
    synchronized (lock) {
      turns.quarantine(Set.copyOf(outbox.quarantinedFlows()));
      var policy = policy();
      flows.forEach(flow -> turns.recall(flow, policy));
      happened.raise();
    }
  }

  @Override
  public DeliveryStatus delivery(FlowId flow) {
    synchronized (lock) {
      return new DeliveryStatus(
          turns.attempts(flow), turns.waits.hasInFlight(flow), silentSince(), failure);
    }
  }

  @Override
  public Optional<String> failure() {
    synchronized (lock) {
      return failure;
    }
  }

  @Override
  public Optional<Instant> silentSince() {
    synchronized (lock) {
      boolean isSilent = asking == 0 && Elapsed.exceeds(SILENCE, lastAsked, clock.instant());
      return isSilent ? Optional.of(lastAsked) : Optional.empty();
    }
  }

  @Override
  public int quarantinedFlows() {
    synchronized (lock) {
      return turns.quarantinedFlows();
    }
  }

  @Override
  public void close() {
    closed = true;
    happened.raise();
  }

  private DispatchPolicy policy() {
    return new DispatchPolicy(time.instant(), random);
  }

  private void ask(int change) {
    synchronized (lock) {
      asking += change;
      lastAsked = clock.instant();
    }
  }

  private List<OutboxEntry> claimNow(String claim, int limit) {
    synchronized (lock) {
      var policy = policy();
      lastAsked = clock.instant();
      turns.passTo(policy);
      if (turns.waits.eventsInFlight() >= IN_FLIGHT_LIMIT) {
        return List.of();
      }
      try {
        return scan.fill(claim, policy.now().plus(lease), limit);
      } catch (RuntimeException e) {
        // A report without receipts returns what was leased so far.
        var nothing = new Outbox.StoredReceipts(List.of(), 0, List.of(), List.of(), List.of());
        turns.report(new Report(Optional.of(claim), List.of(), Optional.empty()), nothing, policy);
        throw e;
      }
    }
  }

  private ReportResult settle(Report report, Outbox.StoredReceipts kept, DispatchPolicy policy) {
    synchronized (lock) {
      turns.passTo(policy);
      // Where the lease holds, only a refusal changes which flows are kept back.
      if (report.claim().filter(turns::holds).isEmpty()
          || report.receipts().stream().anyMatch(Receipt.Quarantine.class::isInstance)) {
        turns.quarantine(Set.copyOf(outbox.quarantinedFlows()));
      }
      turns.report(report, kept, policy);
      failure = report.failureAfter(failure);
      return new ReportResult(report.claim().filter(turns::isExpired).isPresent(), kept);
    }
  }

  /** The wait until a lease or a pause is over, if that is sooner. */
  private Duration untilNext(Duration patience) {
    synchronized (lock) {
      return turns
          .next()
          .map(next -> Duration.between(time.instant(), next))
          .filter(pause -> pause.compareTo(patience) < 0)
          .orElse(patience);
    }
  }
}
