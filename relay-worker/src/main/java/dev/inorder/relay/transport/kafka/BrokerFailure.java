package dev.inorder.relay.transport.kafka;

import static dev.inorder.kafka.Brokers.causes;
import static dev.inorder.kafka.Brokers.isCausedBy;

import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** What it means that Kafka's client threw something. */
final class BrokerFailure {
  private static final Pattern CODEC = Pattern.compile("(?i)jpountz|lz4|snappy|zstd");

  private BrokerFailure() {}

  static PeerFailed of(Throwable e, Topic topic) {
    if (causes(e)
        .anyMatch(
            cause -> cause instanceof LinkageError && CODEC.matcher(cause.toString()).find())) {
      return failure(
          ("topic %s has records compressed with lz4, snappy or zstd, which the relay cannot read:"
                  + " use a topic whose compression.type is producer, uncompressed or gzip")
              .formatted(topic.name()),
          Kind.MISCONFIGURED);
    }
    if (e instanceof TimeoutException) {
      return failure("Kafka at %s timed out".formatted(topic.brokers().servers()), Kind.PASSING);
    }
    boolean isRefused =
        isCausedBy(e, AuthenticationException.class)
            || isCausedBy(e, AuthorizationException.class)
            || isCausedBy(e, UnknownTopicOrPartitionException.class)
            || isCausedBy(e, ConfigException.class);
    return failure(
        topic.brokers().describe(e, topic.name()), isRefused ? Kind.MISCONFIGURED : Kind.PASSING);
  }

  private static PeerFailed failure(String why, Kind kind) {
    return new PeerFailed(why, kind, Optional.empty());
  }
}
