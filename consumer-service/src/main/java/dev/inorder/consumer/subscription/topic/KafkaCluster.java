package dev.inorder.consumer.subscription.topic;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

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
   * The topics in which a consumer group has committed offsets.
   *
   * @throws LookupFailed if the brokers do not tell
   */
  List<String> topicsOf(String group);

  /**
   * How far a consumer group's committed offsets are from the end of a topic, or 0 if that does not
   * exist. A partition without an offset counts in full.
   *
   * @throws LookupFailed if the brokers do not tell
   */
  long lag(String group, String topic);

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
