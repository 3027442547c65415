package dev.inorder.producer.feed;

import dev.inorder.event.Digest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far a reader has read. Readers store its text and never look inside.
 *
 * @param check identifies the commit that has this number, so that a reused number is noticed
 * @param filter what was read up to here
 */
record Cursor(long epoch, long number, String check, TypeFilter filter) {
  /** The check of a number whose event is no longer stored. */
  static final String UNCHECKED = "0";

  static final int LONGEST = 16_384;

  private static final int HASH_CHARACTERS = 24;
  private static final Pattern TEXT =
      Pattern.compile("(\\d{1,18})\\.(\\d{1,18})\\.([0-9a-f]+)\\.([^.]*)\\.[0-9a-f]+");

  static Optional<Cursor> parse(String text) {
    return Optional.of(TEXT.matcher(text))
        .filter(Matcher::matches)
        .map(parts ->
            new Cursor(
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                parts.group(3),
                TypeFilter.parse(parts.group(4))));
  }

  static String hash(String text) {
    var digest = Digest.of(text).value();
    return digest.substring(digest.length() - HASH_CHARACTERS);
  }

  /** The text ends with a signature, which only this database and its copies can make. */
  String text(String key) {
    var unsigned = epoch + "." + number + "." + check + "." + filter;
    return unsigned + "." + hash(key + Digest.of(key + unsigned));
  }
}
