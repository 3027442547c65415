package dev.inorder.producer.feed;

/** Gives committed events their numbers in the feed, where positions cannot serve as those. */
@FunctionalInterface
public interface Numbering {
  /** Numbers everything that is committed, and returns the last number. */
  long catchUp();
}
