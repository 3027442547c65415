package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@Tag("proof")
class ClockStepWebhookTest {
  abstract static class Contract extends SubscriptionFixture {
    @Test
    void unreachableEndpointIsRetriedAfterTheClockIsSetBack() {
      var offset = new AtomicReference<>(Duration.ofHours(1));
      consumer.close();
      start(() -> Instant.now().plus(offset.get()));
      subscribe("mail", receiver.webhook(""));
      receiver.stop();
      apply(logged("A", 1), logged("A", 2));
      awaitStatus("mail", "/state", "down");

      offset.set(Duration.ZERO);
      receiver.start();

      awaitHandled("mail");
      assertThat(receiver.steps()).containsExactly("A1", "A2");
    }
  }

  @Nested
  class OnSqlite extends Contract {
    @Override
    public Engine engine() {
      return Engine.SQLITE;
    }
  }

  @Nested
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  class OnPostgres extends Contract {
    @Override
    public Engine engine() {
      return Engine.POSTGRES;
    }

    @Test
    void leaseOfADeadReplicaExpiresAfterTheClockIsSetBack() {
      subscribe("mail", receiver.webhook(""));
      consumer
          .tables()
          .change(
              "UPDATE subscription SET lease_owner = 'dead', lease_until = now() + interval '1 hour'");
      restart();

      apply(logged("A", 1));

      awaitHandled("mail");
      assertThat(receiver.steps()).containsExactly("A1");
    }
  }
}
