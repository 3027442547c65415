package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.kafka.Brokers.isCausedBy;

import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.kafka.Brokers;
import java.util.Optional;
import org.apache.kafka.common.InvalidRecordException;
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
    if (isCausedBy(e, UnknownTopicOrPartitionException.class)
        || isCausedBy(e, TopicAuthorizationException.class)
        || isCausedBy(e, InvalidTopicException.class)) {
      var result = topic.equals(destination.topic()) ? Result.UNREACHABLE : Result.FAILURE;
      return Optional.of(Response.of(result, brokers.describe(e, topic)));
    }
    return isCausedBy(e, RecordTooLargeException.class)
            || isCausedBy(e, RecordBatchTooLargeException.class)
            || isCausedBy(e, InvalidRecordException.class)
        ? Optional.of(ofWrite(e, topic))
        : Optional.empty();
  }

  /** The response if a producer could not even ask for the topic's partitions. */
  Response ofConnect(Throwable e, String topic) {
    return Response.of(
        Result.UNREACHABLE,
        e instanceof TimeoutException && e.getCause() == null
            ? "no Kafka broker responded at %s; check that one is running there, and security.protocol"
                .formatted(brokers)
            : brokers.describe(e, topic));
  }

  /**
   * Only one partition may be affected. The next producer finds out if the brokers are unusable.
   */
  Response ofWrite(Throwable e, String topic) {
    return Response.of(
        Result.FAILURE,
        e instanceof java.util.concurrent.TimeoutException
            ? "Kafka at %s did not confirm a record for topic %s within %d ms; check the brokers, their advertised.listeners and the topic's in-sync replicas"
                .formatted(brokers, topic, destination.timeout().toMillis())
            : brokers.describe(e, topic));
  }

  /** The response for the other records in flight, when a write has ended their producer. */
  Response ofAbort(Throwable e, String topic) {
    return Response.of(
        Result.FAILURE, "cancelled because another record failed: " + ofWrite(e, topic).error());
  }
}
