package dev.inorder.bench.subscription;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** A subscription and the code that handles its events. Closing deletes the subscription. */
abstract class Subscriber implements AutoCloseable {
  private static final long POLL_NANOS = 5_000_000;
  private static final String SIGNATURE = "{\"actor\":\"bench\",\"reason\":\"a benchmark\"}";

  final String name;

  private final Stand stand;
  private final AtomicLong handled = new AtomicLong();
  private final Map<String, Integer> openFlows = new ConcurrentHashMap<>();
  private volatile String disorder = "";

  Subscriber(Stand stand, String name) {
    this.stand = stand;
    this.name = name;
  }

  final void subscribe(String definition) {
    send("PUT", "", definition).require(201);
  }

  final void pause() {
    send("POST", "/pause", SIGNATURE).require(200);
  }

  final void resume() {
    send("POST", "/resume", SIGNATURE).require(200);
  }

  /** Counts an event of a built-in flow, which must be that flow's next. */
  final void handle(String flow, int seq) {
    var last = seq == Clients.STEPS_OF_A_FLOW ? openFlows.remove(flow) : openFlows.put(flow, seq);
    if (seq != Objects.requireNonNullElse(last, 0) + 1) {
      disorder = "seq %d of flow %s came after %s".formatted(seq, flow, last);
    }
    handled.incrementAndGet();
  }

  /** Returns once so many events have been handled in all, once each and in order. */
  final void await(long events) {
    stand.await(handled::get, events, POLL_NANOS);
    if (!disorder.isEmpty() || handled.get() != events) {
      throw new IllegalStateException(
          "%s handled %d of %d events; %s".formatted(name, handled.get(), events, disorder));
    }
  }

  @Override
  public void close() {
    send("DELETE", "", "{\"force\":true}").require(200);
  }

  private Connection.Reply send(String method, String below, String json) {
    return stand.send(Service.CONSUMER, method, "/subscriptions/" + name + below, json);
  }
}
