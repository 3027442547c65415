package dev.inorder.consumer.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.definition.Removal;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** A subscription that only some replicas have in their files. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class ReplicaRemovalTest extends RemovalFixture {
  @Override
  public Engine engine() {
    return Engine.POSTGRES;
  }

  @Test
  void subscriptionRunsUntilTheLastReplicaThatHasItStops() throws IOException {
    try (var _ = replicaWith("mail")) {
      restart();
      apply(logged("A", 1));
      eventually(() -> assertThat(receiver.steps()).containsExactly("A1"));
      assertThat(status("mail").path("state").asText()).isEqualTo("active");
    }
    awaitStatus("mail", "/reason", Removal.REASON);
  }

  @Test
  void replicaThatWasTakenForDeadResumesItsSubscription() throws IOException {
    try (var _ = replicaWith("mail")) {
      consumer.tables().change("UPDATE replica_kinds SET seen_at = seen_at - 60000");
      restart();
      apply(logged("A", 1));
      eventually(() -> assertThat(receiver.steps()).containsExactly("A1"));
      assertThat(consumer.tables().rows("SELECT act FROM act ORDER BY position"))
          .containsExactly("pause", "resume");
    }
  }
}
