package dev.inorder.flowtypes.retention;

import dev.inorder.event.Word;

/**
 * What keeps an event from being deleted, or an erasure from being finished.
 *
 * @param name of the reader or subscription; otherwise empty
 */
public record Hold(By by, String name) {
  /** Who or what has to go on first. */
  public enum By implements Word {
    RELAY,
    READER,
    SUBSCRIPTION,
    /** The producer waits for {@code resume}. */
    RESTORED,
    DIVERGED,
    /** The flow's state cannot be worked out without its type. */
    UNKNOWN_TYPE,
    /** The relay or its consumer does not know erasures. */
    UPGRADE,
    /** The producer has yet to remove its own copies. */
    PRODUCER;

    public Hold hold() {
      return new Hold(this, "");
    }
  }
}
