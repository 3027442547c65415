package dev.inorder.producer.model;

import static java.util.stream.Collectors.joining;

import dev.inorder.event.Digest;
import dev.inorder.producer.model.Reader.TypeFilter;
import java.time.Instant;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How far a reader has read. Readers store its text and never look inside.
 *
 * @param furthest the last event that the reader has got, which is after {@code number} while it
 *     reads again. If the feed still has it, it has everything before it too.
 * @param filter what was read up to {@code number}
 */
public record FeedCursor(
    long epoch, long number, FeedPoint furthest, Reader.Start start, TypeFilter filter) {
  public static final int LONGEST = 16_384;

  private static final int HASH_CHARACTERS = 16;
  private static final Pattern TEXT =
      Pattern.compile(
          "(N)\\.(N)\\.(N)\\.([^.]*)\\.(N)\\.(N)\\.(\\w+)\\.\\w+".replace("N", "\\d{1,18}"));

  public static Optional<FeedCursor> parse(String text) {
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

  public static String hash(String text) {
    var digest = Digest.of(text).value();
    return digest.substring(digest.length() - HASH_CHARACTERS);
  }

  /** The text ends with a signature, which only this database and its copies can make. */
  public String text(String key) {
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
    return unsigned + "." + hash(key + Digest.of(key + unsigned));
  }

  /**
   * A number of the feed.
   *
   * @param check identifies the commit that has this number, so that a reused number is noticed
   */
  public record FeedPoint(long number, String check) {
    /** The check of a number whose event is no longer stored. */
    public static final String UNCHECKED = "0";
  }
}
