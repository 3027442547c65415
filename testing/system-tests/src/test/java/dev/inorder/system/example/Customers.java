package dev.inorder.system.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.system.example.Shop.Part;
import dev.inorder.system.experiment.Tables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.awaitility.core.ConditionFactory;

/** Places and pays orders, and retries each request until it has a definite response. */
final class Customers implements AutoCloseable {
  private static final int CONCURRENCY = 32;

  private final ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY);
  private final List<Future<?>> submitted = new ArrayList<>();
  private final Client orders;
  private final Client payments;
  private final Tables orderDb;

  Customers(Shop shop) {
    this.orders = shop.client(Part.ORDER_SERVICE);
    this.payments = shop.client(Part.PAYMENT_SERVICE);
    this.orderDb = shop.tables(Part.ORDER_DB);
  }

  void submit(List<PlannedOrder> planned) {
    planned.forEach(order -> submitted.add(threads.submit(() -> send(order))));
  }

  /** Waits until the first so many orders are placed, and paid as planned. */
  void awaitFirst(int count) throws InterruptedException, ExecutionException {
    for (var order : submitted.subList(0, count)) {
      order.get();
    }
  }

  void awaitAll() throws InterruptedException, ExecutionException {
    awaitFirst(submitted.size());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  private void send(PlannedOrder order) {
    var customer = "/customers/" + order.id();
    var path = "/orders/" + order.id();
    expect(204, () -> orders.put(customer, "{\"email\":\"" + order.email() + "\"}"));
    expect(200, () -> orders.put(path, order.request()));
    if (order.isErased()) {
      expect(204, () -> orders.send("DELETE", customer, Optional.empty()));
    }
    switch (order.payment()) {
      case PROMPT -> pay(order);
      case RACING -> {
        pay(order);
        expire(order);
      }
      case LATE -> {
        expire(order);
        retry()
            .until(
                () -> orders.get(path).body().path("status").asText().matches("EXPIRED|SOLD_OUT"));
        pay(order);
      }
      case NEVER -> expire(order);
    }
  }

  /** The response is 404 until the order has reached the payment service. */
  private void pay(PlannedOrder order) {
    var reply =
        retry()
            .until(() -> payments.put("/payments/" + order.id(), ""), each -> each.status() == 200);
    assertThat(reply.body().path("cents").asInt()).isEqualTo(order.cents());
  }

  /** Makes the timeout due, and leaves it to the producer to fire it. */
  private void expire(PlannedOrder order) {
    var sql =
        """
        UPDATE outbox.flow_state SET due_at = extract(epoch FROM now()) * 1000
        WHERE flow_id = 'order:%d' AND due_at IS NOT NULL RETURNING seq
        """
            .formatted(order.id());
    retry()
        .ignoreExceptionsInstanceOf(IllegalStateException.class)
        .untilAsserted(() -> orderDb.rows(sql));
  }

  private static void expect(int status, Supplier<Client.Reply> request) {
    var reply = retry().until(request::get, response -> response.status() < 500);
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(status);
  }

  private static ConditionFactory retry() {
    return Shop.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(250));
  }
}
