package dev.inorder.consumer.subscription.kafka;

import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.consumer.subscription.topic.KafkaCluster;
import dev.inorder.consumer.subscription.topic.KafkaCluster.LookupFailed;
import dev.inorder.consumer.subscription.topic.KnownTopic;
import dev.inorder.consumer.subscription.topic.TopicIdentity;
import dev.inorder.consumer.subscription.topic.TopicMemory;
import dev.inorder.consumer.subscription.topic.TopicStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Publishes only to the topic that the subscription remembers (decision 0053).
 *
 * <p>Kafka's producer follows a name to a new topic or cluster, and its confirmations do not say
 * which one has the record. So a confirmation counts only if a request that began after it still
 * finds the remembered topic. An ID never returns, so the topic was the same in between.
 */
record TopicGuard(KafkaCluster cluster, TopicMemory memory, FailureRule rule) {
  /** Under load, the check after one run also serves as the check before the next. */
  static final Duration FRESH = Duration.ofMillis(100);

  /** Returns a response for each of one flow's records, up to the first that has failed. */
  List<Response> publish(OrderedProducer producer, List<ProducerRecord<String, String>> records) {
    var topic = records.getFirst().topic();
    try {
      var found = cluster.describe(topic, FRESH);
      var refusal = hold(topic, found).or(() -> producer.prepare(topic));
      if (refusal.isPresent()) {
        return List.of(refusal.get());
      }
      // The producer's request may have created the topic.
      return publish(
          producer, records, found.exists() ? found : cluster.describe(topic, Duration.ZERO));
    } catch (LookupFailed e) {
      return List.of(rule.ofRejection(e, topic).orElseGet(() -> rule.ofConnect(e, topic)));
    }
  }

  private List<Response> publish(
      OrderedProducer producer, List<ProducerRecord<String, String>> records, TopicIdentity found) {
    var topic = records.getFirst().topic();
    if (!producer.cluster().equals(found.cluster())) {
      // One of the two clients is still connected to the cluster that had the address before.
      cluster.reconnect();
      return List.of(producer.abort(rule.ofOtherCluster(producer.cluster(), found.cluster())));
    }
    if (!found.exists()) {
      return List.of(
          Response.of(Result.REJECTED, "not every broker knows topic %s".formatted(topic)));
    }
    var refusal = hold(topic, found);
    if (refusal.isPresent()) {
      return List.of(refusal.get());
    }
    var status = new TopicStatus(memory.remember(topic, found), found);
    return status.isHeld()
        ? List.of(rule.ofHold(status))
        : verified(status.known(), producer.publish(records, status.known().usedPartitions()));
  }

  /** Added partitions do not void a confirmation, because the record's partition was chosen. */
  private List<Response> verified(KnownTopic known, List<Response> responses) {
    if (responses.getFirst().result() != Result.SUCCESS) {
      return responses;
    }
    var found = cluster.describe(known.name(), Duration.ZERO);
    return known.identity().isSameTopic(found)
        ? responses
        : List.of(rule.ofHold(new TopicStatus(known, found)));
  }

  private Optional<Response> hold(String topic, TopicIdentity found) {
    return memory.hold(topic, found).map(rule::ofHold);
  }
}
