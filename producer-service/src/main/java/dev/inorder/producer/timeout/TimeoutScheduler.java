package dev.inorder.producer.timeout;

import dev.inorder.kit.service.Elapsed;
import dev.inorder.producer.append.Backlog;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Decides when and how fast due timeouts fire. One thread calls {@link #step}. */
public final class TimeoutScheduler {
  static final int BATCH = 200;
  static final Duration POLL = Duration.ofMillis(250);

  /** While no type has a timeout. The replica that registers one is woken. */
  static final Duration UNUSED_POLL = Duration.ofSeconds(10);

  /** How long a hold waits for an absent consumer. */
  static final Duration LONGEST_HOLD = Duration.ofSeconds(10);

  /** Smaller backward steps of the clock are waited out. */
  private static final Duration CLOCK_SLACK = Duration.ofSeconds(10);

  private final Timeouts timeouts;
  private final InstantSource clock;
  private final Backlog backlog;
  private final Predicate<Instant> isComparedSince;
  private final Consumer<List<AdvanceOutcome>> fired;
  private final AtomicReference<Optional<Instant>> heldSince =
      new AtomicReference<>(Optional.empty());
  private Optional<Instant> lastReading = Optional.empty();
  private Optional<String> restartAfter = Optional.empty();

  /**
   * Starts nothing; a loop calls {@link #step}.
   *
   * @param clock the database's
   * @param isComparedSince whether every consumer has had the chance since a time to show that the
   *     database was rolled back
   * @param fired told of each batch once it is on disk
   */
  public TimeoutScheduler(
      Timeouts timeouts,
      InstantSource clock,
      Backlog backlog,
      Predicate<Instant> isComparedSince,
      Consumer<List<AdvanceOutcome>> fired) {
    this.timeouts = timeouts;
    this.clock = clock;
    this.backlog = backlog;
    this.isComparedSince = isComparedSince;
    this.fired = fired;
  }

  /**
   * Stops firing until the consumers have been compared, because a database that was rolled back
   * unnoticed has running timeouts of flows that went on in time. Any thread may call this.
   */
  public void hold(Instant since) {
    heldSince.set(Optional.of(since));
  }

  /** Fires one batch, and returns how long to wait. */
  public Duration step() {
    var earliest = timeouts.earliest();
    if (earliest.isEmpty()) {
      return timeouts.areDefined() ? POLL : UNUSED_POLL;
    }
    var now = clock.instant();
    followClock(now);
    if (earliest.get().isAfter(now)) {
      return earliest.get().isAfter(now.plus(POLL)) ? POLL : Duration.between(now, earliest.get());
    }
    // The other half of the backlog is left to the application.
    int limit = Math.clamp(Math.ceilDiv(backlog.limit(), 2) - backlog.events(), 0, BATCH);
    endHoldIfOver(now);
    return limit == 0 || isHeld() ? POLL : fire(limit);
  }

  /** After a backward step, timeouts start again, so that none runs for the length of the step. */
  private void followClock(Instant now) {
    if (lastReading.or(timeouts::lastCommit).filter(now.plus(CLOCK_SLACK)::isBefore).isPresent()) {
      restartAfter = Optional.of("");
    }
    lastReading = Optional.of(now);
    restartAfter = restartAfter.flatMap(timeouts::restartFuture);
  }

  private void endHoldIfOver(Instant now) {
    var hold = heldSince.get();
    if (hold.isPresent()
        && (Elapsed.exceeds(LONGEST_HOLD.minusNanos(1), hold.get(), now)
            || isComparedSince.test(hold.get()))) {
      // Another hold may have begun meanwhile.
      heldSince.updateAndGet(latest -> latest.equals(hold) ? Optional.empty() : latest);
    }
  }

  private boolean isHeld() {
    return heldSince.get().isPresent();
  }

  private Duration fire(int limit) {
    long began = System.nanoTime();
    var batch = timeouts.fire(this::isHeld, limit);
    backlog.comeBack(batch.fired().size());
    fired.accept(List.copyOf(batch.fired()));
    // Resting as long as a batch took leaves at least half of the time to appends.
    return batch.flows() == limit ? Duration.ofNanos(System.nanoTime() - began) : POLL;
  }

  /** The running timeouts, as one store keeps them. Each method is one whole transaction. */
  public interface Timeouts {
    /** When the earliest is due, which may be in the past. */
    Optional<Instant> earliest();

    /** Whether a type may have a timeout. */
    boolean areDefined();

    /**
     * Fires the earliest that are due, except those of flows that another transaction has locked. A
     * restored producer fires none.
     *
     * @param isHeld asked inside the transaction, which may be the one that reconnects
     */
    Batch fire(BooleanSupplier isHeld, int limit);

    /** When the newest event was committed. */
    Optional<Instant> lastCommit();

    /**
     * Restarts the timeouts of flows whose last event is in the future, in one part of the flows.
     *
     * @param after the empty text, or the result of the previous call
     * @return empty after the last part
     */
    Optional<String> restartFuture(String after);

    /**
     * What a transaction did.
     *
     * @param flows how many were due, including those whose timeout was removed from their type
     */
    record Batch(int flows, List<Committed> fired) {
      static final Batch NONE = new Batch(0, List.of());
    }
  }
}
