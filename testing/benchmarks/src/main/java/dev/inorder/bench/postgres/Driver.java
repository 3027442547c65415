package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/**
 * Loads a contender and reads the outcome from its {@code effect} table, the same way for all. An
 * event counts at the commit timestamp of the transaction that recorded its effect.
 */
final class Driver implements AutoCloseable {
  private static final long POLL_NANOS = 100_000_000;
  private static final String FLOWS_IN_ORDER =
      """
      SELECT count(*) FROM (
        SELECT FROM effect GROUP BY flow_id
        HAVING string_agg(kind, ' ' ORDER BY position) = 'reserved confirmed released') flows
      """;

  private final Contender contender;
  private final Session consumer;
  private final FlowIds pacedIds = FlowIds.ordered("p");
  private long sent;

  Driver(Contender contender) {
    this.contender = contender;
    this.consumer = new Session(contender.databases().consumer());
    consumer.execute("SET enable_seqscan = off; SET jit = off");
  }

  /** Events/s from the first call to the last effect. */
  double throughput(int callers, long flows) {
    var newEffects = newEffects();
    long events = flows * Clients.STEPS_OF_A_FLOW;
    long begin = nowMicros();
    contender.advance(callers, flows);
    await(newEffects, events);
    return events
        * 1e6
        / (consumer.number("SELECT max(" + Cluster.COMMITTED_MICROS + ")" + newEffects) - begin);
  }

  /** Nanoseconds from when each call was due to its effect. Runs until its flows are complete. */
  Histogram latency(int perSecond, double seconds) {
    var newEffects = newEffects();
    long clockOffset = nowMicros() * 1_000 - System.nanoTime();
    int wholeFlows = (int) Math.ceil(seconds / Clients.STEPS_OF_A_FLOW) * Clients.STEPS_OF_A_FLOW;
    try (var load = new FixedRate(contender.url(), pacedIds)) {
      var calls = load.run(perSecond, wholeFlows);
      await(newEffects, calls.size());
      Map<String, Long> applied =
          consumer.numbers("SELECT flow_id || seq, " + Cluster.COMMITTED_MICROS + newEffects);
      var nanos = new Histogram(3);
      for (var call : calls) {
        long micros = Objects.requireNonNull(applied.get(call.step().eventId()));
        nanos.recordValue(micros * 1_000 - clockOffset - call.due());
      }
      return nanos;
    }
  }

  /** Fails unless every event that was sent took effect exactly once and in its flow's order. */
  void verify() {
    long inOrder = consumer.number(FLOWS_IN_ORDER);
    long effects = consumer.number("SELECT count(*) FROM effect");
    if (effects != sent || inOrder * Clients.STEPS_OF_A_FLOW != sent) {
      throw new IllegalStateException(
          "sent %d events, but found %d effects and %d complete flows in order"
              .formatted(sent, effects, inOrder));
    }
  }

  private String newEffects() {
    return " FROM effect WHERE position > " + consumer.number("SELECT max(position) FROM effect");
  }

  private void await(String newEffects, long events) {
    sent += events;
    Stand.await(
        () -> consumer.number("SELECT count(*)" + newEffects),
        events,
        POLL_NANOS,
        () -> "consumer database " + contender.databases().consumer());
  }

  private static long nowMicros() {
    return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
  }

  @Override
  public void close() {
    consumer.close();
  }
}
