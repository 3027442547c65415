package dev.inorder.producer.timeout;

import dev.inorder.producer.append.AdvanceOutcome;
import dev.inorder.producer.append.Backlog;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Decides when and how fast due timeouts fire. For one thread. */
public final class Firing {
  static final int BATCH = 200;
  static final Duration POLL = Duration.ofMillis(250);

  /** While no type has a timeout. The replica that registers one is woken. */
  static final Duration UNUSED_POLL = Duration.ofSeconds(10);

  /** How long those that were overdue at the start wait for an absent consumer. */
  static final Duration LONGEST_HOLD = Duration.ofSeconds(10);

  private final Timeouts timeouts;
  private final InstantSource clock;
  private final Backlog backlog;
  private final Start start;
  private final Consumer<List<AdvanceOutcome>> fired;
  private boolean isHolding = true;

  /**
   * The start of the producer.
   *
   * @param isCompared whether every consumer has had the chance since then to show that the
   *     database was rolled back
   */
  public record Start(Instant at, BooleanSupplier isCompared) {}

  /**
   * Starts nothing; a loop calls {@link #step}.
   *
   * @param clock the database's
   * @param fired told of each batch once it is on disk
   */
  public Firing(
      Timeouts timeouts,
      InstantSource clock,
      Backlog backlog,
      Start start,
      Consumer<List<AdvanceOutcome>> fired) {
    this.timeouts = timeouts;
    this.clock = clock;
    this.backlog = backlog;
    this.start = start;
    this.fired = fired;
  }

  /** Fires one batch, and returns how long to wait. */
  public Duration step() {
    var earliest = timeouts.earliest();
    if (earliest.isEmpty()) {
      return timeouts.areDefined() ? POLL : UNUSED_POLL;
    }
    var now = clock.instant();
    if (earliest.get().isAfter(now)) {
      return earliest.get().isAfter(now.plus(POLL)) ? POLL : Duration.between(now, earliest.get());
    }
    // The other half of the backlog is left to the application.
    int limit = Math.clamp(Math.ceilDiv(backlog.limit(), 2) - backlog.events(), 0, BATCH);
    return limit == 0 ? POLL : fire(dueFrom(now), limit);
  }

  /**
   * A database that was rolled back unnoticed has overdue timeouts of flows that went on in time.
   */
  private Instant dueFrom(Instant now) {
    isHolding =
        isHolding && now.isBefore(start.at.plus(LONGEST_HOLD)) && !start.isCompared.getAsBoolean();
    return isHolding ? start.at : Instant.EPOCH;
  }

  private Duration fire(Instant dueFrom, int limit) {
    long began = System.nanoTime();
    var batch = timeouts.fire(dueFrom, limit);
    backlog.comeBack(batch.fired().size());
    fired.accept(List.copyOf(batch.fired()));
    // Resting as long as a batch took leaves at least half of the time to appends.
    return batch.flows() == limit ? Duration.ofNanos(System.nanoTime() - began) : POLL;
  }
}
