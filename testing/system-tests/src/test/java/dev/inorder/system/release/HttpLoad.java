package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.client.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * Clients that each send one flow's events over HTTP and retry through any outage, and the webhook
 * that receives them.
 */
final class HttpLoad implements AutoCloseable {
  static final Duration BETWEEN_EVENTS = Duration.ofMillis(250);

  private final HttpServer webhook;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> clients = new CopyOnWriteArrayList<>();
  private final Map<String, AtomicLong> sent = new ConcurrentHashMap<>();
  private final Map<String, List<Long>> received = new ConcurrentHashMap<>();
  private volatile boolean isStopped;

  HttpLoad() throws IOException {
    webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext("/", this::receive);
    webhook.start();
  }

  /** The definition of a subscription that posts to this webhook. */
  String subscription() {
    return "{from: beginning, webhook: {url: 'http://127.0.0.1:%d', secrets: [whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw]}}"
        .formatted(webhook.getAddress().getPort());
  }

  void appendTo(Client producer, String flow) {
    start(
        flow,
        seq ->
            producer.post(
                "/flows/" + flow + "/advance",
                "{%s,\"expected_seq\":%d}".formatted(members(flow, seq), seq - 1)));
  }

  /** Plays the relay of another producer. */
  void deliverTo(Client consumer, String source, String flow) {
    start(
        flow,
        seq ->
            consumer.post(
                "/inbox?source=" + source,
                "{%s,\"flow_id\":\"%s\",\"seq\":%d}".formatted(members(flow, seq), flow, seq)));
  }

  /** Returns once the webhook has an event of every flow that was sent after this call. */
  void awaitProgress() {
    sent.forEach((flow, last) -> {
      long next = last.get() + 2;
      await()
          .alias(flow + " reaches " + next)
          .failFast(() -> clients.stream().anyMatch(Future::isDone))
          .until(() -> received(flow).contains(next));
    });
  }

  /**
   * Stops the clients, and returns the seqs of each flow once the webhook has had them all in
   * order. A webhook may get an event again after a kill.
   */
  Map<String, List<Long>> finish() throws Exception {
    isStopped = true;
    for (var client : clients) {
      client.get();
    }
    Map<String, List<Long>> all = new ConcurrentHashMap<>();
    sent.forEach((flow, last) -> {
      var seqs = LongStream.rangeClosed(1, last.get()).boxed().toList();
      await().untilAsserted(() -> assertThat(received(flow).stream().distinct()).isEqualTo(seqs));
      all.put(flow, seqs);
    });
    return all;
  }

  @Override
  public void close() {
    threads.shutdownNow();
    webhook.stop(0);
  }

  /** The services have statements of their own for large bodies. */
  private static String members(String flow, long seq) {
    var note = "x".repeat(seq % 2 == 0 ? 5_000 : 1);
    return "\"event_id\":\"%s-%d\",\"kind\":\"order.%s\",\"schema\":1,\"payload\":{\"total\":1,\"note\":\"%s\"}"
        .formatted(flow, seq, seq == 1 ? "placed" : "item_added", note);
  }

  private void start(String flow, LongFunction<Client.Reply> send) {
    var last = new AtomicLong();
    sent.put(flow, last);
    clients.add(
        threads.submit(() -> {
          while (!isStopped) {
            var reply =
                await()
                    .pollDelay(BETWEEN_EVENTS)
                    .until(() -> send.apply(last.get() + 1), found -> found.status() != 503);
            assertThat(reply.word()).isIn("committed", "existing", "accepted", "duplicate");
            last.incrementAndGet();
          }
        }));
  }

  private List<Long> received(String flow) {
    return received.computeIfAbsent(flow, ignored -> new CopyOnWriteArrayList<>());
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var event = new ObjectMapper().readTree(exchange.getRequestBody()).path("event");
      received(event.path("flow_id").asText()).add(event.path("seq").asLong());
      exchange.sendResponseHeaders(204, -1);
    }
  }
}
