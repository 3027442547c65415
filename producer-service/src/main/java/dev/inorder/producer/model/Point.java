package dev.inorder.producer.model;

/**
 * A number of the feed.
 *
 * @param check identifies the commit that has this number, so that a reused number is noticed
 */
public record Point(long number, String check) {
  /** The check of a number whose event is no longer stored. */
  public static final String UNCHECKED = "0";
}
