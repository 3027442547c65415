package dev.inorder.bench.subscription;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.stack.Demo.Step;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** A receiver on loopback that does nothing but respond. It does not verify signatures. */
final class WebhookSubscriber extends Subscriber {
  /** Flows whose ID starts with this get status 500. */
  static final String FAILING = "x";

  /** Events of flows whose ID starts with this have their arrival time recorded. */
  static final String TIMED = "p";

  static final int DEFAULT_CONCURRENCY = 16;

  private static final String FLOW = "\"flow_id\":\"";
  private static final String SEQ = "\"seq\":";

  private final ServerSocket server;
  private final double delaySeconds;
  private final Set<String> refused = ConcurrentHashMap.newKeySet();
  private final Map<String, Long> arrivals = new ConcurrentHashMap<>();

  WebhookSubscriber(Stand stand, int concurrency, double delaySeconds) {
    super(stand, "webhook");
    this.delaySeconds = delaySeconds;
    try {
      server = new ServerSocket(0, concurrency, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.startVirtualThread(this::accept);
    subscribe(
        """
        {"webhook":{"url":"http://127.0.0.1:%d/","secrets":["whsec_%s"],"concurrency":%d}}
        """
            .formatted(server.getLocalPort(), "A".repeat(32), concurrency));
  }

  static WebhookSubscriber trivial(Stand stand) {
    return new WebhookSubscriber(stand, DEFAULT_CONCURRENCY, 0);
  }

  long refusedFlows() {
    return refused.size();
  }

  /** The {@link System#nanoTime} at which a timed event arrived. */
  long arrival(Step step) {
    return Objects.requireNonNull(arrivals.get(step.eventId()));
  }

  @Override
  public void close() {
    super.close();
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void accept() {
    try {
      while (true) {
        var socket = server.accept();
        Thread.startVirtualThread(() -> serve(socket));
      }
    } catch (IOException e) {
      // The server was closed.
    }
  }

  private void serve(Socket socket) {
    try (var connection = new Connection(socket)) {
      connection.serve(this::status);
    } catch (IOException e) {
      // The consumer has closed the connection.
    }
  }

  private int status(String body) {
    int start = body.indexOf(FLOW) + FLOW.length();
    var flow = body.substring(start, body.indexOf('"', start));
    int seq = body.charAt(body.indexOf(SEQ) + SEQ.length()) - '0';
    if (flow.startsWith(FAILING)) {
      refused.add(flow);
      return 500;
    }
    if (flow.startsWith(TIMED)) {
      arrivals.put(flow + seq, System.nanoTime());
    }
    FixedRate.sleep(delaySeconds);
    handle(flow, seq);
    return 200;
  }
}
