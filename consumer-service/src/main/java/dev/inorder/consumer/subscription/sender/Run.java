package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.event.SourceId;
import java.util.List;
import java.util.Optional;

/**
 * A flow's next events, which are sent together and in order.
 *
 * @param isResend whether its last response was {@link Response#RESEND}
 */
public record Run(
    QueueStore queue, Optional<SourceId> source, List<QueuedEvent> events, boolean isResend) {
  public QueuedEvent first() {
    return events.getFirst();
  }

  boolean isRetry() {
    return first().attempts() > 0;
  }

  Run asResend() {
    return new Run(queue, source, events, true);
  }
}
