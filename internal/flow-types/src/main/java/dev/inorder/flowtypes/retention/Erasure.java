package dev.inorder.flowtypes.retention;

/**
 * A flow's erasure, as one database knows it.
 *
 * @param seq that of the erasure event
 * @param isDone whether this database no longer has the earlier events
 */
public record Erasure(long seq, boolean isDone) {}
