package dev.inorder.consumer.subscription.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The second broker creates topics by itself, which would hide the change. */
@Tag("proof")
class ClusterChangeTest extends KafkaFixture {
  @Override
  public Engine engine() {
    return Engine.SQLITE;
  }

  @Test
  void otherClusterAtTheAddressHoldsEveryTopic() {
    try (var broker = KafkaBroker.begin()) {
      var there = new ScratchTopic(broker, log.name());
      settings.put("CONSUMER_KAFKA", broker.address());
      restart();
      publishTo("{type}");
      apply(logged("A", 1));
      awaitHandled("events");

      broker.kill();
      apply(logged("A", 2));
      broker.startAsAnotherCluster();
      apply(event("O", 1, "order.placed", "{}"));

      awaitChangedTopics(1);
      awaitText("/reason", "belong to cluster");
      assertThat(status("events").path("lag").asInt()).isEqualTo(2);
      assertThat(accept("partitions", "").path("code").asText()).isEqualTo("other_change");
      assertThat(accept("cluster", "").path("result").asText()).isEqualTo("accepted");
      awaitHandled("events");
      assertThat(seqs(there, "A")).containsExactly("1>2");

      settings.put("CONSUMER_KAFKA", BROKER.address());
      restart();
      apply(logged("A", 3));
      awaitChangedTopics(2);
      awaitText("/reason", "belong to cluster");
      assertThat(log.records()).isEmpty();

      settings.put("CONSUMER_KAFKA", broker.address());
      restart();
      awaitHandled("events");
      assertThat(seqs(there, "A")).containsExactly("1>2", "2>3");

      broker.kill();
      assertThat(consumer.get("/subscriptions/events/topics").body().path("code").asText())
          .isEqualTo("kafka_unavailable");
    }
  }
}
