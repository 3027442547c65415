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
    /** The producer has no relay, and has never had a reader. */
    NO_READER,
    SUBSCRIPTION,
    /** The producer waits for {@code resume}. */
    RESTORED,
    DIVERGED,
    /** The flow's state cannot be worked out without its type. */
    UNKNOWN_TYPE,
    /** The producer has yet to remove its own copies. */
    PRODUCER;

    public Hold hold() {
      return new Hold(this, "");
    }
  }

  /** What holds the events, for people. */
  String holder() {
    return switch (by) {
      case RELAY -> "the relay's consumer";
      case NO_READER -> "the lack of a reader";
      case RESTORED -> "a restore";
      case DIVERGED -> "diverged flows";
      case UNKNOWN_TYPE -> "an unknown flow type";
      case PRODUCER -> "the producer";
      case READER, SUBSCRIPTION -> name.isEmpty() ? "a " + by.word() : by.word() + " " + name;
    };
  }

  /** What an operator can do about it. */
  String advice() {
    return switch (by) {
      case RELAY ->
          "Its consumer has not applied them, or has taken over from another one within 30 minutes. Start the relay, or resolve what stalls their flows.";
      case READER ->
          "It has not applied them. Start it, or resolve its stalled flows. If it is gone permanently, delete it.";
      case NO_READER -> "Nobody has received them. They stay until the first reader has fetched.";
      case SUBSCRIPTION ->
          name.isEmpty()
              ? "It is being created or deleted. The hold ends when that is done."
              : "It has not handled them. Resume it, fix its handler, skip the events, or delete it.";
      case RESTORED -> "A restored producer deletes nothing until you resume it.";
      case DIVERGED ->
          "The consumer applied other events than these. Compare the databases with the command check.";
      case UNKNOWN_TYPE -> "The definition of their type is missing. Register it.";
      case PRODUCER -> "They are about to get their numbers in the feed. The hold then ends.";
    };
  }
}
