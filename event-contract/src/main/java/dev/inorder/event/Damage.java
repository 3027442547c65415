package dev.inorder.event;

/** A block reason beside {@link BlockReason}, whose constants callers may switch over. */
public enum Damage implements Word {
  /** The stored body of the flow's next event is damaged. */
  DAMAGED
}
