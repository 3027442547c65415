package dev.inorder.producer.continuity;

import dev.inorder.event.SourceId;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Who fetches, and from whom.
 *
 * @param consumer the identity of the reader's database, which all its copies share
 * @param url where its consumer listens
 * @param producer the name that it expects here
 * @param source the ID that it expects here
 * @param instance empty if the reader does not tell the copies of its database apart
 * @param bookmark a text to store for it, by which it later notices a restore of its own
 * @param mayPredateRestore whether this fetch may have been sent before the producer's restore. Its
 *     cursor may then be outdated, so it cannot prove that the producer has all of the reader's
 *     events
 */
public record FetchCaller(
    String name,
    String consumer,
    Optional<String> url,
    Optional<String> producer,
    Optional<SourceId> source,
    Optional<ReaderInstance> instance,
    Optional<String> bookmark,
    boolean mayPredateRestore) {
  public static final String BOOKMARK_RULE = "must be 1 to 200 letters, digits or dots";
  public static final Predicate<String> IS_BOOKMARK =
      Pattern.compile("[A-Za-z0-9.]{1,200}").asMatchPredicate();
}
