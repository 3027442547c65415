package dev.inorder.producer.feed.postgres;

import java.util.concurrent.ThreadLocalRandom;

/**
 * The last row of {@code feed_run}.
 *
 * @param number the feed's last
 * @param token tells the row from one that a restore has lost; empty while the feed is empty
 */
record FeedEnd(long number, String token, OpenSpans open) {
  static String newToken() {
    return Long.toHexString(ThreadLocalRandom.current().nextLong());
  }
}
