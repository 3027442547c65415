package dev.inorder.relay.transport.kafka;

import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** What it means that Kafka's client threw something. */
final class BrokerFailure {
  private static final Pattern CODEC = Pattern.compile("(?i)jpountz|lz4|snappy|zstd");

  private BrokerFailure() {}

  static PeerFailed of(Throwable e, Topic topic) {
    if (isCausedBy(e, UnknownTopicOrPartitionException.class)) {
      return failure(
          "topic %s does not exist at %s and auto-creation is off; create it"
              .formatted(topic.name(), topic.servers()),
          Kind.MISCONFIGURED);
    }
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
      return failure("Kafka at %s timed out".formatted(topic.servers()), Kind.PASSING);
    }
    boolean isRefused =
        isCausedBy(e, AuthenticationException.class)
            || isCausedBy(e, AuthorizationException.class)
            || isCausedBy(e, ConfigException.class);
    return failure(
        "Kafka at %s: %s".formatted(topic.servers(), topic.redact(reason(e))),
        isRefused ? Kind.MISCONFIGURED : Kind.PASSING);
  }

  private static PeerFailed failure(String why, Kind kind) {
    return new PeerFailed(why, kind, Optional.empty());
  }

  private static boolean isCausedBy(Throwable e, Class<? extends Exception> kind) {
    return causes(e).anyMatch(kind::isInstance);
  }

  /** The first cause says most: what wraps it says where. */
  private static String reason(Throwable e) {
    var first = causes(e).reduce((ignored, cause) -> cause).orElse(e);
    var remedy =
        first instanceof RecordTooLargeException
            ? " Check max.request.size and the topic's max.message.bytes."
            : "";
    return first.getClass().getSimpleName() + ": " + first.getMessage() + remedy;
  }

  private static Stream<Throwable> causes(Throwable e) {
    return Stream.iterate(e, cause -> cause != null, Throwable::getCause);
  }
}
