package dev.inorder.consumer.model;

import dev.inorder.event.FlowId;
import java.time.Instant;

/**
 * A flow that cannot go on.
 *
 * @param position its place in the order in which flows came to stand still
 * @param step what the flow's next step comes to
 * @param since when it was first found to come to that
 */
public record Stall(long position, FlowId flowId, StepOutcome.Stalled step, Instant since) {}
