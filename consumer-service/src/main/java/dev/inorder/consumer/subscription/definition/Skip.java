package dev.inorder.consumer.subscription.definition;

import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import java.time.Instant;
import java.util.Optional;

/**
 * An event that an operator has skipped for one subscription.
 *
 * @param position that of the operator action
 * @param kind empty once the event is deleted
 */
public record Skip(
    long position,
    Optional<String> source,
    FlowId flow,
    long seq,
    Optional<String> kind,
    Instant at,
    Signature by) {}
