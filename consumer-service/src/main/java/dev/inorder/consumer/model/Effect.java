package dev.inorder.consumer.model;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import java.time.Instant;
import java.util.Optional;

/**
 * The record of one applied event.
 *
 * @param position its place in the order in which steps were done; 0 before it has one
 * @param held what the flow held after it
 * @param at when it was done; nothing before it is on disk, and in old databases
 * @param voidedTo if the event was voided, the state that this left the flow in
 */
public record Effect(
    long position,
    EventId eventId,
    FlowId flowId,
    long seq,
    Kind kind,
    long held,
    Optional<Instant> at,
    Optional<String> voidedTo) {}
