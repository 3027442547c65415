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

  /**
   * Tells every source of the subscriptions that a restore has removed and that one source
   * remembers. It returns whether all of them were reached, which a purge must wait for.
   */
  default boolean recordLost(QueueStore witness) {
    var first = queues().getFirst();
    var own = witness.lostFrom(first);
    boolean hasReachedAll = true;
    for (var loss : own.find()) {
      own.record(loss);
      var all = discoverQueues();
      hasReachedAll &=
          each(all, queue -> queue.lostFrom(first).record(loss)).size() == all.size()
              && unusable().isEmpty();
    }
    return hasReachedAll;
  }
}
