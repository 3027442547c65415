package dev.inorder.producer.model;

import java.time.Instant;
import java.util.Optional;

/**
 * What the dispatch knows of the delivery of a flow's events.
 *
 * @param attempts how often events of the flow were handed out since one was last accepted
 * @param onTheRoad whether events of the flow were sent by a road that keeps them, and the
 *     consumer's answer is not here yet
 * @param silentSince since when no relay has asked for events, where that is long ago
 * @param failure why the consumer could not be reached, as the last relay to fail said
 * @param isHeld whether the flow is typed and the consumer has not announced that it accepts that
 */
public record Delivery(
    int attempts,
    boolean onTheRoad,
    Optional<Instant> silentSince,
    Optional<String> failure,
    boolean isHeld) {}
