package dev.inorder.consumer.subscription.topic;

import dev.inorder.event.Word;
import java.util.Optional;

/** A remembered topic, compared with what the brokers say now. */
public record TopicStatus(KnownTopic known, TopicIdentity found) {
  /** The ways in which a topic can differ, in the order in which they are checked. */
  public enum Change implements Word {
    CLUSTER,
    DELETED,
    RECREATED,
    PARTITIONS
  }

  /** Whether the topic's events must wait for an operator. */
  public boolean isHeld() {
    return !known.identity().equals(found);
  }

  /** What an operator can accept. That includes partitions which are known, but still unused. */
  public Optional<Change> change() {
    if (!known.identity().cluster().equals(found.cluster())) {
      return Optional.of(Change.CLUSTER);
    }
    if (!known.identity().isSameTopic(found)) {
      return Optional.of(found.exists() ? Change.RECREATED : Change.DELETED);
    }
    return isHeld() || known.usedPartitions() != found.partitions()
        ? Optional.of(Change.PARTITIONS)
        : Optional.empty();
  }

  /** The change in words. There must be one. */
  public String describe() {
    var before = known.identity();
    return switch (change().orElseThrow()) {
      case CLUSTER ->
          "the brokers belong to cluster %s, but topic %s was in cluster %s"
              .formatted(found.cluster(), known.name(), before.cluster());
      case DELETED -> "topic %s was deleted and does not exist".formatted(known.name());
      case RECREATED ->
          "topic %s was deleted and created again, so its ID is %s instead of %s"
              .formatted(known.name(), found.id(), before.id());
      case PARTITIONS ->
          "topic %s has %d partitions, but its flows were spread over %d"
              .formatted(known.name(), found.partitions(), known.usedPartitions());
    };
  }

  /** Why the topic's events wait. */
  public String hold() {
    return describe() + "; its events are held until an operator decides with inorder topics";
  }
}
