package dev.inorder.consumer.subscription.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class ReplicaPublishingTest extends KafkaFixture {
  @Override
  public Engine engine() {
    return Engine.POSTGRES;
  }

  @Test
  void onlyAReplicaWithBrokersHandlesTheEvents() {
    publishTo("log");
    settings.remove("CONSUMER_KAFKA");
    restart();
    apply(logged("A", 1), logged("A", 2));
    awaitText("/reason", "set CONSUMER_KAFKA");
    assertThatThrownBy(() -> consumer.tables().rows("SELECT * FROM take('events')"))
        .hasStackTraceContaining("to Kafka");

    try (var ignored = consumer) {
      settings.put("CONSUMER_KAFKA", BROKER.address());
      start(InstantSource.system());
      awaitHandled("events");
    }

    assertThat(seqs(log, "A")).isEqualTo(upTo(2));
  }
}
