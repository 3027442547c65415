package dev.inorder.producer.continuity;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Digest;
import dev.inorder.producer.model.FeedPoint;
import dev.inorder.producer.model.Reader;
import dev.inorder.producer.model.TypeFilter;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How far a reader has read. Readers store its text and never look inside.
 *
 * @param epoch the one in which it was issued
 * @param number the reader continues after this number of the feed
 * @param furthest the last event that the reader has ever got, which is after {@code number} during
 *     a reread. If the feed still has that event, a restore has lost nothing before it either.
 * @param start where the reader began. If a restore of the producer loses its row, it would
 *     otherwise get the events from before that
 * @param filter the flow types that were read up to {@code number}
 */
record FeedCursor(
    long epoch, long number, FeedPoint furthest, Reader.Start start, TypeFilter filter) {

  private static final Pattern TEXT =
      Pattern.compile(
          "(N)\\.(N)\\.(N)\\.([^.]*)\\.(N)\\.(N)\\.(\\w+)\\.\\w+".replace("N", "\\d{1,18}"));

  static Optional<FeedCursor> parse(String text) {
    var parts = TEXT.matcher(text);
    IntToLongFunction number = group -> Long.parseLong(parts.group(group));
    return parts.matches()
        ? Optional.of(
            new FeedCursor(
                number.applyAsLong(1),
                number.applyAsLong(2),
                new FeedPoint(number.applyAsLong(6), parts.group(7)),
                new Reader.Start(
                    number.applyAsLong(3), Instant.ofEpochMilli(number.applyAsLong(5))),
                TypeFilter.parse(parts.group(4))))
        : Optional.empty();
  }

  /** The text ends with a signature, which only this database and its copies can make. */
  String text(String key) {
    var unsigned =
        Stream.of(
                epoch,
                number,
                start.number(),
                filter,
                start.at().toEpochMilli(),
                furthest.number(),
                furthest.check())
            .map(String::valueOf)
            .collect(joining("."));
    return unsigned + "." + FeedPoint.hash(key + Digest.of(key + unsigned));
  }
}
