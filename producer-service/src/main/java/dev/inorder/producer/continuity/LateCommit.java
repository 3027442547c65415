package dev.inorder.producer.continuity;

import dev.inorder.event.EventId;

/** An event of a long transaction, with the position that {@link LateMarkTable} has given it. */
public record LateCommit(long position, EventId event) {}
