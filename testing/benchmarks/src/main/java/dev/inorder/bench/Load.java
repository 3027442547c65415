package dev.inorder.bench;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.launcher.stack.Demo.Step;
import java.io.PrintStream;
import java.net.URI;
import java.time.Instant;

/** Load on a producer that someone runs. */
final class Load {
  private Load() {}

  /** Advances new flows for so long, and prints what that came to. */
  static void run(URI producer, int clients, int seconds, PrintStream out) {
    // The same names would be the same flows, which are finished.
    var ids = FlowIds.ordered("l" + Long.toString(Instant.now().toEpochMilli(), 36));
    var answers = new Clients(producer, clients, ids).advanceFor(seconds);
    out.printf(
        "%,d events committed, %,d events/s; latency p50 %.1f ms, p99 %.1f ms, p99.9 %.1f ms%n",
        answers.getTotalCount(),
        answers.getTotalCount() / seconds,
        answers.getValueAtPercentile(50) / 1e6,
        answers.getValueAtPercentile(99) / 1e6,
        answers.getValueAtPercentile(99.9) / 1e6);
    out.printf("a further event was applied after %.1f ms%n", millisToApply(producer, ids.next()));
  }

  /** It comes behind all that was committed before, so it shows how far the consumer is behind. */
  private static double millisToApply(URI producer, String flow) {
    var step = Step.of(flow, Clients.AMOUNT).getFirst();
    try (var connection = new Connection(producer)) {
      long begin = System.nanoTime();
      var path = step.advancePath() + "?wait=applied&timeout_ms=30000";
      var reply = connection.post(path, step.advance());
      while (reply.status() == 202) {
        // It is committed, and asked for once more until it is applied.
        reply = connection.post(path, step.advance());
      }
      if (reply.status() != 200) {
        reply.require(201);
      }
      return (System.nanoTime() - begin) / 1e6;
    }
  }
}
