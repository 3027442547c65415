package dev.inorder.event;

/** A block reason beside {@link BlockReason}, whose constants callers may switch over. */
public enum Deletion implements Word {
  /** The flow has begun here, and the producer has deleted its next events. */
  HISTORY_GONE
}
