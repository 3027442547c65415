package dev.inorder.consumer.subscription.queue;

import dev.inorder.event.FlowId;
import java.util.Optional;

/** A flow's next event, which a worker has taken in a transaction that is still open. */
public record RunningEvent(Optional<String> source, FlowId flow, long seq, long attempt) {}
