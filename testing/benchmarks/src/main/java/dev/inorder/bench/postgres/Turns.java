package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Signals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/**
 * Runs a contender on a machine that it shares with others. Between its turns it is suspended, has
 * no open transaction and leaves no work for autovacuum.
 */
public final class Turns implements AutoCloseable {
  /** On two cores, the JIT compilers of three services can need more than a minute under load. */
  public static final double WARM_UP_SECONDS = 120;

  private static final double TURN_SECONDS = 5;
  private static final int MIN_FLOWS = 100;
  private static final int SETTLING_LIMIT = 20;

  private final String name;
  private final Contender contender;
  private final Driver driver;
  private final double turnSeconds;

  /** The latest events/s by caller count, which sizes the next turn. */
  private final Map<Integer, Double> rates = new HashMap<>();

  private final Thread resumeOnExit = Thread.ofPlatform().unstarted(this::resumeSurvivors);

  Turns(String name, Contender contender, double scale) {
    this.name = name;
    this.contender = contender;
    this.driver = new Driver(contender);
    this.turnSeconds = Math.max(1, TURN_SECONDS * scale);
    Runtime.getRuntime().addShutdownHook(resumeOnExit);
    suspend();
  }

  public static int rounds(double scale) {
    return scale < 1 ? 3 : 5;
  }

  void warmUp(List<Integer> callerCounts, double seconds) {
    turn(() -> {
      long end = System.nanoTime() + (long) (seconds * 1e9);
      do {
        callerCounts.forEach(this::load);
      } while (System.nanoTime() < end);
      return rates;
    });
  }

  double throughput(int callers) {
    return turn(() -> load(callers));
  }

  Histogram latency(int perSecond, double seconds) {
    return turn(() -> driver.latency(perSecond, seconds));
  }

  /** Delivers the events that another process has committed during the suspension. */
  Figures drain(long events) {
    vacuum();
    var figures = driver.drain(events, () -> Signals.resume(contender.pids()));
    end();
    return figures;
  }

  /** For use between {@link #begin} and {@link #end}. */
  Driver driver() {
    return driver;
  }

  void verify() {
    driver.verify();
  }

  private double load(int callers) {
    double events = rates.getOrDefault(callers, 0.0) * turnSeconds;
    double rate =
        driver.throughput(callers, Math.max(MIN_FLOWS, (long) events / Clients.STEPS_OF_A_FLOW));
    rates.put(callers, rate);
    return rate;
  }

  private <T> T turn(Supplier<T> work) {
    begin();
    var result = work.get();
    end();
    return result;
  }

  /**
   * Timeouts and leases that expired during the suspension cause reconnects and backoff, so this
   * sends unmeasured bursts until one after the first is handled within a second. Each further
   * burst may take a second more, for a cold JVM on a busy machine.
   */
  void begin() {
    Signals.resume(contender.pids());
    driver.throughput(16, MIN_FLOWS);
    for (int seconds = 1; seconds <= SETTLING_LIMIT; seconds++) {
      if (driver.throughput(16, MIN_FLOWS / 4) * seconds
          > MIN_FLOWS / 4.0 * Clients.STEPS_OF_A_FLOW) {
        return;
      }
    }
    throw new IllegalStateException(name + " did not recover from its suspension");
  }

  void end() {
    suspend();
    vacuum();
  }

  /**
   * Truncating a drained queue would make the planner choose sequential scans for the next turn.
   */
  private void vacuum() {
    contender.databases().executeInAll("VACUUM (ANALYZE, TRUNCATE false)");
  }

  /** A suspended transaction would hold back vacuum and snapshots on the whole server. */
  private void suspend() {
    Signals.suspend(contender.pids());
    for (int attempt = 1; contender.databases().hasOpenTransaction(); attempt++) {
      Signals.resume(contender.pids());
      if (attempt == 100) {
        throw new IllegalStateException(name + " always has an open transaction");
      }
      FixedRate.sleep(0.05);
      Signals.suspend(contender.pids());
    }
  }

  /** A suspended process does not act on SIGTERM. */
  private void resumeSurvivors() {
    var alive = contender.pids().stream().filter(pid -> ProcessHandle.of(pid).isPresent()).toList();
    if (!alive.isEmpty()) {
      Signals.resume(alive);
    }
  }

  @Override
  public void close() {
    resumeSurvivors();
    Runtime.getRuntime().removeShutdownHook(resumeOnExit);
    driver.close();
    contender.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
