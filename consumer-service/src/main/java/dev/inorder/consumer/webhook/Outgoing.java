package dev.inorder.consumer.webhook;

import dev.inorder.consumer.subscription.QueuedEvent;
import dev.inorder.consumer.subscription.SourceQueue;
import dev.inorder.event.SourceId;
import java.util.Optional;

/** An event that was read for sending, and where it came from. */
record Outgoing(SourceQueue queue, Optional<SourceId> source, QueuedEvent event) {}
