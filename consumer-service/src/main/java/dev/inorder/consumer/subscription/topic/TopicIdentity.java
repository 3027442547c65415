package dev.inorder.consumer.subscription.topic;

/**
 * What a topic's name stands for at one time.
 *
 * @param id empty if the cluster has no such topic
 */
public record TopicIdentity(String cluster, String id, int partitions) {
  public static TopicIdentity missingIn(String cluster) {
    return new TopicIdentity(cluster, "", 0);
  }

  public boolean exists() {
    return partitions > 0;
  }

  /** Whether both are the same log, which may have gained partitions. */
  public boolean isSameTopic(TopicIdentity other) {
    return cluster.equals(other.cluster) && id.equals(other.id);
  }
}
