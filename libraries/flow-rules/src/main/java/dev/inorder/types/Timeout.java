package dev.inorder.types;

import dev.inorder.event.Kind;
import java.time.Duration;

/**
 * The event that the producer appends, with an empty payload, once a flow has been in a state for
 * some time.
 *
 * @param schema the lowest schema version of the event that accepts an empty payload
 */
public record Timeout(Duration after, Kind kind, int schema) {}
