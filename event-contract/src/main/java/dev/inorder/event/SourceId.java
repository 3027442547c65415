package dev.inorder.event;

import java.util.Optional;
import java.util.regex.Pattern;

/** Names a producer's database, for as long as there is one: a UUID in lower case. */
public record SourceId(String value) {
  /** How it may be spelled, in words for the sender. */
  public static final String RULE =
      "must be a lower-case UUID, as returned by the producer's GET /epoch";

  private static final Pattern TEXT = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  /**
   * @throws IllegalArgumentException if the spelling is not that of a source
   */
  public SourceId {
    Identifier.require(TEXT.matcher(value).matches(), "source", RULE);
  }

  /** The source spelled so, or nothing where none can be spelled so. */
  public static Optional<SourceId> parse(String value) {
    return TEXT.matcher(value).matches() ? Optional.of(new SourceId(value)) : Optional.empty();
  }

  @Override
  public String toString() {
    return value;
  }
}
