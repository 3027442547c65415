package dev.inorder.producer.model;

import dev.inorder.event.Digest;

/**
 * A number of the feed.
 *
 * @param check identifies the commit that has this number, so that a reused number is noticed
 */
public record FeedPoint(long number, String check) {
  /** The check of a number whose event is no longer stored. */
  public static final String UNCHECKED = "0";

  private static final int HASH_CHARACTERS = 16;

  public static String hash(String text) {
    var digest = Digest.of(text).value();
    return digest.substring(digest.length() - HASH_CHARACTERS);
  }
}
