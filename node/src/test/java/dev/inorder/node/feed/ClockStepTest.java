package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored times that are an hour ahead, as after a backward step of the clock. */
@Tag("proof")
class ClockStepTest extends Network {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void leaseOfADeadReplicaIsTakenOver(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    var dead = "UPDATE upstream SET lease_owner = 'dead', lease_until = lease_until + 3600000";
    eventually(() -> {
      payments.inSource("orders", dead);
      assertThat(payments.upstream().path("state").asText()).isEqualTo("connecting");
    });

    // Each event ends a fetch, until the replica has had to renew its lease.
    var sent = new AtomicInteger();
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> {
          orders.append("order.noted", "A", sent.incrementAndGet());
          assertThat(payments.upstream().path("state").asText()).isEqualTo("reading");
        });

    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(sent.get()));
  }
}
