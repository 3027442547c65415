package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.kafka.Brokers.isCausedBy;

import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.consumer.subscription.topic.TopicStatus;
import dev.inorder.consumer.subscription.topic.TopicStatus.Change;
import dev.inorder.kafka.Brokers;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Decides whether a failure of Kafka's client stalls one flow or the whole subscription. */
record FailureRule(Brokers brokers, Kafka destination) {
  /** The response if the cause is a record or its topic, which leaves the producer usable. */
  Optional<Response> ofRejection(Throwable e, String topic) {
    if (isAboutTopic(e)) {
      var result = destination.hasTopicPerType() ? Result.REJECTED : Result.UNREACHABLE;
      return Optional.of(Response.of(result, brokers.describe(e, topic)));
    }
    return isCausedBy(e, RecordTooLargeException.class)
            || isCausedBy(e, RecordBatchTooLargeException.class)
            || isCausedBy(e, InvalidRecordException.class)
        ? Optional.of(Response.of(Result.REJECTED, brokers.describe(e, topic)))
        : Optional.empty();
  }

  static boolean isAboutTopic(Throwable e) {
    return isCausedBy(e, UnknownTopicOrPartitionException.class)
        || isCausedBy(e, TopicAuthorizationException.class)
        || isCausedBy(e, InvalidTopicException.class);
  }

  /** The response while a topic is not the remembered one. Other topics go on, if they can. */
  Response ofHold(TopicStatus status) {
    boolean hasOthers =
        destination.hasTopicPerType() && status.change().orElseThrow() != Change.CLUSTER;
    return Response.of(hasOthers ? Result.REJECTED : Result.UNREACHABLE, status.hold());
  }

  Response ofOtherCluster(String one, String other) {
    return Response.of(
        Result.UNREACHABLE,
        "the clusters %s and %s have both responded at %s".formatted(one, other, brokers));
  }

  /** The response if a partition is offline. Waiting for it would hold up the other ones. */
  Optional<Response> ofPartition(int own, List<PartitionInfo> partitions) {
    return partitions.stream()
        .filter(each -> each.partition() == own && each.leader() == null)
        .findAny()
        .map(each ->
            Response.of(
                Result.REJECTED,
                "partition %d of topic %s has no leader at %s"
                    .formatted(own, each.topic(), brokers)));
  }

  /** The response if a producer could not even ask for the topic's partitions. */
  Response ofConnect(Throwable e, String topic) {
    return Response.of(Result.UNREACHABLE, describeConnect(brokers, e, topic));
  }

  static String describeConnect(Brokers brokers, Throwable e, String topic) {
    return isCausedBy(e, TimeoutException.class)
        ? "no Kafka broker responded at %s; check the address, that one is running there, and security.protocol"
            .formatted(brokers)
        : brokers.describe(e, topic);
  }

  /**
   * Only one partition may be affected. The next producer finds out if the brokers are unusable.
   */
  Response ofWrite(Throwable e, String topic) {
    if (isCausedBy(e, ClusterAuthorizationException.class)
        || isCausedBy(e, AuthenticationException.class)) {
      return ofConnect(e, topic);
    }
    return Response.of(
        Result.FAILURE,
        e instanceof java.util.concurrent.TimeoutException
            ? "Kafka at %s did not confirm a record for topic %s within %d ms; check the brokers, their advertised.listeners and the topic's in-sync replicas"
                .formatted(brokers, topic, destination.timeout().toMillis())
            : brokers.describe(e, topic));
  }

  /** The response for the other records in flight, when a write has ended their producer. */
  static Response ofAbort(Response cause) {
    return Response.of(cause.result(), "cancelled because another record failed: " + cause.error());
  }
}
