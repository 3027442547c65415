package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.fixtures.kafka.ScratchTopic.header;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.Metrics;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** A consumer with a broker that all tests share, and that creates no topics by itself. */
abstract class KafkaFixture extends SubscriptionFixture {
  static final KafkaBroker BROKER =
      KafkaBroker.begin(
          "auto.create.topics.enable=false",
          "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
          "allow.everyone.if.no.acl.found=true",
          "super.users=User:ANONYMOUS");

  private final String prefix = UUID.randomUUID() + ".";
  final ScratchTopic log = topic("log").create();

  KafkaFixture() {
    settings.put("CONSUMER_KAFKA", BROKER.address());
  }

  final ScratchTopic topic(String name) {
    return new ScratchTopic(BROKER, prefix + name);
  }

  /** Defines the subscription {@code events}. */
  void publishTo(String topic) {
    subscribe("events", "\"from\":\"beginning\"," + kafka(topic));
  }

  String kafka(String topic) {
    return "\"kafka\":{\"topic\":\"%s%s\"}".formatted(prefix, topic);
  }

  /** Lets the events queue up first, so that those of a flow are read as one run. */
  void applyTogether(String... events) {
    act("events/pause", "");
    apply(events);
    act("events/resume", "");
  }

  /** Each record of a flow as {@code PREVIOUS>SEQ}. */
  static List<String> seqs(ScratchTopic topic, String flow) {
    return topic.records().stream()
        .filter(record -> record.key().equals(flow))
        .map(record ->
            Long.parseLong(header(record, "ce_previoussequence"))
                + ">"
                + Long.parseLong(header(record, "ce_sequence")))
        .toList();
  }

  static List<String> upTo(int last) {
    return IntStream.range(0, last).mapToObj(i -> i + ">" + (i + 1)).toList();
  }

  static String sized(String flow, int seq, int bytes) {
    return event(flow, seq, "log.noted", "{\"text\":\"" + "x".repeat(bytes) + "\"}");
  }

  JsonNode accept(String change, String members) {
    return act("events/topics/accept", ",'change':'%s'%s".formatted(change, members));
  }

  JsonNode topics() {
    return consumer.get("/subscriptions/events/topics").body().path("items");
  }

  /** Waits for the status and the metric, neither of which asks the brokers. */
  void awaitChangedTopics(int count) {
    eventually(() -> {
      assertThat(status("events").path("changed_topics")).hasSize(count);
      assertThat(
              Metrics.of(consumer)
                  .value("inorder_subscription_changed_topics{subscription=\"events\"}"))
          .isEqualTo(count);
    });
  }

  void awaitText(String pointer, String... parts) {
    eventually(() -> assertThat(status("events").at(pointer).asText()).contains(parts));
  }
}
