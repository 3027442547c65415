package dev.inorder.consumer.subscription.topic;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Asks the consumer's brokers about topics. No method creates one. */
public interface KafkaCluster extends AutoCloseable {
  /**
   * The response to a request that began at most so long before this call.
   *
   * @throws LookupFailed if the brokers do not tell
   */
  TopicIdentity describe(String topic, Duration maxAge);

  /** The last response of {@link #describe}, without a request. */
  Optional<TopicIdentity> lastSeen(String topic);

  /**
   * Whether the topic exists and its {@code cleanup.policy} includes {@code compact}.
   *
   * @throws LookupFailed if the brokers do not tell
   */
  boolean isCompacted(String topic);

  /**
   * How far a consumer group's committed offsets are from the end of each of some topics. A topic
   * that does not exist counts as 0, and a partition without an offset in full.
   *
   * @param choose gets the topics in which the group has offsets, and returns those to count
   * @throws LookupFailed if the brokers do not tell
   */
  Map<String, Long> lags(String group, UnaryOperator<Set<String>> choose);

  /** Makes the next request start again from the configured address. */
  void reconnect();

  @Override
  void close();

  /** Its message is for people, and has no secrets. */
  final class LookupFailed extends RuntimeException {
    public LookupFailed(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
