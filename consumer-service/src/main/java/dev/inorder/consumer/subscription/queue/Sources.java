package dev.inorder.consumer.subscription.queue;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The queues of all sources. */
public interface Sources {
  /** Those that this process has opened. */
  List<QueueStore> queues();

  /** Also opens those that another consumer has added. */
  List<QueueStore> discoverQueues();

  /**
   * Does the work on one source. A failure of the first source, which holds the subscriptions, is
   * thrown. Any other source is reported as {@linkplain #unusable unusable} and gives no result.
   */
  <T> Optional<T> attempt(QueueStore queue, Function<QueueStore, T> work);

  /** The additional sources that have failed lately, each with the cause. */
  Map<String, String> unusable();

  /** The results of {@link #attempt} for these queues. */
  default <T> List<T> each(List<QueueStore> queues, Function<QueueStore, T> work) {
    return queues.stream().flatMap(queue -> attempt(queue, work).stream()).toList();
  }
}
