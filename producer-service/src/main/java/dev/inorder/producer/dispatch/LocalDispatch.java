package dev.inorder.producer.dispatch;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.kit.program.Signal;
import dev.inorder.kit.program.SteadyClock;
import dev.inorder.producer.Delivery;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.Receipt;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;

/** The dispatch of an outbox that this process alone has. Whose turn it is it keeps in memory. */
public final class LocalDispatch implements Dispatch {
  private final Outbox outbox;
  private final InstantSource clock;

  /** Leases and pauses end by it. */
  private final SteadyClock time;

  private final Duration lease;
  private final Turns turns;
  private final Walk walk;
  private final Signal happened = new Signal();
  private final ReentrantLock lock = new ReentrantLock();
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
    this.turns = new Turns(random);
    this.walk = new Walk(outbox, turns);
    this.lastAsked = clock.instant();
    turns.quarantine(Set.copyOf(outbox.quarantinedFlows()));
  }

  @Override
  public void committed() {
    happened.raise();
  }

  @Override
  public void capabilityChanged() {
    lock.lock();
    try {
      walk.recheckHold();
    } finally {
      lock.unlock();
    }
    happened.raise();
  }

  @Override
  public Claim claim(int most, Duration patience) throws InterruptedException {
    long seen = happened.last();
    var batch = claimNow(most);
    if (batch.isEmpty() && !closed) {
      ask(1);
      try {
        happened.awaitAfter(seen, untilNext(patience));
      } finally {
        ask(-1);
      }
    }
    return new Claim(batch.claim(), lease, batch.entries(), !closed);
  }

  @Override
  public Reported report(Report report) {
    var now = time.instant();
    var kept = outbox.keep(report.receipts(), clock.instant());
    lock.lock();
    try {
      turns.passTo(now);
      boolean isStale = report.claim().filter(turns::isExpired).isPresent();
      // Where the lease holds, only a refusal changes which flows are kept back.
      if (!report.claim().filter(turns::holds).isPresent()
          || report.receipts().stream().anyMatch(Receipt.Quarantine.class::isInstance)) {
        turns.quarantine(Set.copyOf(outbox.quarantinedFlows()));
      }
      var ends = End.of(report, kept);
      report.claim().ifPresentOrElse(claim -> endClaim(claim, ends, now), () -> hear(ends, now));
      failure = report.isOfTheConsumer() ? report.failure() : failure;
      return new Reported(isStale, kept);
    } finally {
      lock.unlock();
      happened.raise();
    }
  }

  @Override
  public void sendAgain(Set<FlowId> flows) {
    lock.lock();
    try {
      turns.quarantine(Set.copyOf(outbox.quarantinedFlows()));
      flows.forEach(turns::recall);
    } finally {
      lock.unlock();
    }
    happened.raise();
  }

  @Override
  public Delivery delivery(FlowId flow) {
    boolean isHeld = outbox.holdsTypedEvents() && outbox.typedFlows(Set.of(flow)).contains(flow);
    lock.lock();
    try {
      return new Delivery(
          turns.attempts(flow), turns.isOnTheRoad(flow), silentSince(), failure, isHeld);
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<String> failure() {
    lock.lock();
    try {
      return failure;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<Instant> silentSince() {
    lock.lock();
    try {
      boolean isSilent =
          asking == 0 && Duration.between(lastAsked, clock.instant()).compareTo(SILENCE) > 0;
      return isSilent ? Optional.of(lastAsked) : Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public int quarantinedFlows() {
    lock.lock();
    try {
      return turns.quarantinedFlows();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    closed = true;
    happened.raise();
  }

  private void ask(int change) {
    lock.lock();
    try {
      asking += change;
      lastAsked = clock.instant();
    } finally {
      lock.unlock();
    }
  }

  private Batch claimNow(int most) {
    lock.lock();
    try {
      var now = time.instant();
      lastAsked = clock.instant();
      turns.passTo(now);
      var batch = new Batch(turns, now.plus(lease), most);
      try {
        if (turns.onTheRoad() < MOST_ON_THE_ROAD) {
          walk.fill(batch);
        }
      } catch (RuntimeException e) {
        endClaim(batch.claim(), Map.of(), now);
        throw e;
      }
      return batch;
    } finally {
      lock.unlock();
    }
  }

  private void endClaim(String claim, Map<EventId, End> ends, Instant now) {
    var answered = turns.answered(claim);
    Map<EventId, End> known = new HashMap<>(ends);
    known.replaceAll(
        (event, end) -> end == End.SENT ? answered.getOrDefault(event, End.SENT) : end);
    settle(turns.end(claim), known, now);
  }

  /** Takes what the consumer said of events for which nobody names a claim. */
  private void hear(Map<EventId, End> ends, Instant now) {
    Map<EventId, FlowId> arrived = new HashMap<>();
    ends.forEach((event, end) -> {
      if (end == End.DELIVERED || end == End.DEFERRED) {
        turns.answer(event, end);
        turns.arrive(event).ifPresent(flow -> arrived.put(event, flow));
      }
    });
    settle(arrived, ends, now);
  }

  private void settle(Map<EventId, FlowId> events, Map<EventId, End> ends, Instant now) {
    Map<FlowId, End> worst = new HashMap<>();
    events.forEach((event, flow) -> {
      var end = ends.getOrDefault(event, End.RETURNED);
      switch (end) {
        case DELIVERED -> turns.succeed(flow);
        case SENT -> turns.send(event, flow, now.plus(ON_THE_ROAD));
        case RETURNED, DEFERRED -> {}
      }
      worst.merge(flow, end, End::and);
    });
    worst.forEach((flow, end) -> turns.release(flow, end, now));
  }

  /** The wait until a lease or a pause is over, if that is sooner. */
  private Duration untilNext(Duration patience) {
    lock.lock();
    try {
      return turns
          .next()
          .map(next -> Duration.between(time.instant(), next))
          .filter(pause -> pause.compareTo(patience) < 0)
          .orElse(patience);
    } finally {
      lock.unlock();
    }
  }
}
