package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Via;
import dev.inorder.event.SourceId;
import java.util.Optional;

/** An event that was read for sending, and where it came from. */
record Outgoing(QueueStore queue, Optional<SourceId> source, QueuedEvent event, Via via) {
  Outgoing onNewConnection() {
    return new Outgoing(queue, source, event, Via.NEW_CONNECTION);
  }
}
