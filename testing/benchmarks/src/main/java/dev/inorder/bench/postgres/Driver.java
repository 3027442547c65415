package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.stack.Demo.Step;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Loads a contender and reads the outcome from its {@code effect} table, the same way for all. An
 * event counts at the commit timestamp of the transaction that recorded its effect.
 */
final class Driver implements AutoCloseable {
  private static final long POLL_NANOS = 100_000_000;

  /** Keeps connecting and polling from competing with a single event. */
  private static final double QUIET_SECONDS = 0.1;

  private static final String FLOWS_IN_ORDER =
      """
      SELECT count(*) FROM (
        SELECT FROM effect GROUP BY flow_id
        HAVING string_agg(kind, ' ' ORDER BY position) = 'reserved confirmed released') flows
      """;

  private final Contender contender;
  private final List<Session> consumers;
  private final FlowIds pacedIds = FlowIds.ordered("p");
  private final Queue<Step> singleSteps = new ArrayDeque<>();
  private long sent;

  Driver(Contender contender) {
    this.contender = contender;
    this.consumers = contender.databases().consumers().stream().map(Session::new).toList();
    consumers.forEach(
        each -> each.execute("SET enable_seqscan = off; SET jit = off; " + EventCosts.UNCOUNTED));
  }

  /** A consumer's effects after a position. */
  private record Effects(Session consumer, long after) {
    long number(String aggregate) {
      return consumer.number(select(aggregate));
    }

    String select(String columns) {
      return "SELECT %s FROM effect WHERE position > %d".formatted(columns, after);
    }

    long longestPauseMicros() {
      return consumer.number(
          "SELECT max(pause) FROM (SELECT at - lag(at) OVER (ORDER BY at) AS pause FROM (%s) AS commits) AS pauses"
              .formatted(select(Cluster.COMMITTED_MICROS + " AS at")));
    }

    long lastMicros() {
      return number("max(" + Cluster.COMMITTED_MICROS + ")");
    }
  }

  /** Events/s from the first call to the last effect in any consumer. */
  double throughput(int callers, long flows) {
    var effects = newEffects();
    long events = flows * Clients.STEPS_OF_A_FLOW;
    long begin = nowMicros();
    contender.advance(callers, flows);
    await(effects, events);
    return events
        * 1e6
        / (effects.stream().mapToLong(Effects::lastMicros).max().orElseThrow() - begin);
  }

  /**
   * Drains a committed backlog. The rate counts from the handlers' first commit and without its
   * events, because the time until then is for reconnecting. The longest pause would reveal a later
   * backoff.
   */
  Figures drain(long events, Runnable resume) {
    var effects = newEffects();
    long begin = nowMicros();
    resume.run();
    await(effects, events);
    var drained = effects.getFirst();
    long first = drained.number("min(" + Cluster.COMMITTED_MICROS + ")");
    long later =
        drained.number(
            "count(*) FILTER (WHERE %s > %d)".formatted(Cluster.COMMITTED_MICROS, first));
    return new Figures()
        .put("first_effect_ms", (first - begin) / 1e3)
        .put("longest_pause_ms", drained.longestPauseMicros() / 1e3)
        .put("events_per_s_since_resuming", events * 1e6 / (drained.lastMicros() - begin))
        .put("events_per_s", later * 1e6 / (drained.lastMicros() - first));
  }

  /**
   * Nanoseconds from when each call was due to its effect. Runs until its flows are complete. The
   * first half second, in which batch sizes adapt, is left out.
   */
  Histogram latency(int perSecond, double seconds) {
    return latencies(perSecond, seconds, 1).getFirst();
  }

  /** The same for each of some equal parts of one run, by when the calls were due. */
  List<Histogram> latencies(int perSecond, double seconds, int parts) {
    var effects = newEffects();
    long clockOffset = nowMicros() * 1_000 - System.nanoTime();
    int wholeFlows = (int) Math.ceil(seconds / Clients.STEPS_OF_A_FLOW) * Clients.STEPS_OF_A_FLOW;
    try (var load = new FixedRate(contender.url(), pacedIds)) {
      var calls = load.run(perSecond, wholeFlows);
      await(effects, calls.size());
      Map<String, Long> applied =
          consumers
              .getFirst()
              .numbers(effects.getFirst().select("flow_id || seq, " + Cluster.COMMITTED_MICROS));
      var nanos = Stream.generate(() -> new Histogram(3)).limit(parts).toList();
      for (int i = perSecond / 2; i < calls.size(); i++) {
        var call = calls.get(i);
        long micros = Objects.requireNonNull(applied.get(call.step().eventId()));
        nanos
            .get((int) ((long) i * parts / calls.size()))
            .recordValue(micros * 1_000 - clockOffset - call.due());
      }
      return nanos;
    }
  }

  /** Microseconds from one call to its effect. Three of these complete a flow. */
  long singleLatency() {
    if (singleSteps.isEmpty()) {
      singleSteps.addAll(Step.of(pacedIds.next(), Clients.AMOUNT));
    }
    var step = singleSteps.remove();
    var effects = newEffects();
    try (var connection = new Connection(contender.url())) {
      var body = step.advance();
      FixedRate.sleep(QUIET_SECONDS);
      long begin = nowMicros();
      connection.post(step.advancePath(), body).require(201);
      FixedRate.sleep(QUIET_SECONDS);
      await(effects, 1);
      return effects.getFirst().lastMicros() - begin;
    }
  }

  /** Fails unless every event that was sent took effect exactly once and in its flow's order. */
  void verify() {
    for (var consumer : consumers) {
      long inOrder = consumer.number(FLOWS_IN_ORDER);
      long effects = consumer.number("SELECT count(*) FROM effect");
      if (effects != sent || inOrder * Clients.STEPS_OF_A_FLOW != sent) {
        throw new IllegalStateException(
            "sent %d events to %s, but found %d effects and %d complete flows in order"
                .formatted(sent, contender, effects, inOrder));
      }
    }
  }

  private List<Effects> newEffects() {
    return consumers.stream()
        .map(each -> new Effects(each, each.number("SELECT max(position) FROM effect")))
        .toList();
  }

  private void await(List<Effects> effects, long events) {
    sent += events;
    for (var each : effects) {
      // The last position is cheaper to poll than the count, but may be ahead of it.
      for (var progress : List.of("max(position) - " + each.after, "count(*)")) {
        Stand.await(() -> each.number(progress), events, POLL_NANOS, () -> "in " + contender);
      }
    }
  }

  private static long nowMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  @Override
  public void close() {
    consumers.forEach(Session::close);
  }
}
