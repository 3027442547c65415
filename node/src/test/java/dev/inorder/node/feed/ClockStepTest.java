package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Stored times that are ahead, as after a backward step of the clock. */
@Tag("proof")
class ClockStepTest extends Network {
  private static final long YEAR = Duration.ofDays(365).toMillis();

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

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void retentionGoesOnAtBothEndsAfterTheClockWasAYearAhead(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("order.noted", "A", IntStream.rangeClosed(1, 451).boxed().toArray());
    eventually(() -> assertThat(mail.handled("orders", "A")).hasSize(451));
    orders.inOutbox(
        "UPDATE %s SET committed_at = committed_at + %d WHERE seq <= 450"
            .formatted(engine == Engine.SQLITE ? "outbox" : "outbox_log", YEAR));
    mail.inSource("orders", "UPDATE effect SET at = at + %d WHERE seq <= 450".formatted(YEAR));
    orders.append("order.noted", "B", 1);
    orders.append("order.noted", "Z", 1);

    assertThat(orders.producer("/retention?retention=1d").at("/due/events").asInt()).isZero();
    eventually(() ->
        assertThat(orders.producer("/retention?retention=1s").at("/due/events").asInt())
            .isEqualTo(452));
    mail.stop();
    mail.start("retention: 1s\n" + upstreams(orders.asUpstream(BEGINNING)));
    eventually(() ->
        assertThat(mail.consumer("/projection/A?source=orders").at("/base/seq").asInt())
            .isEqualTo(451));
    orders.stop();
    orders.start("retention: 1s\n");
    awaitBase(orders, "A", 451);
    awaitBase(orders, "B", 1);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void readerThatWasLastSeenInTheFutureCountsAsSilent(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    eventually(() -> assertThat(orders.producer("/readers").path("items")).hasSize(1));
    mail.stop();

    eventually(() -> {
      orders.inOutbox("UPDATE reader SET seen_at = " + (System.currentTimeMillis() + YEAR));
      assertThat(orders.producer("/readers").at("/items/0/silent_seconds").asLong())
          .isGreaterThan(3600);
    });
  }
}
