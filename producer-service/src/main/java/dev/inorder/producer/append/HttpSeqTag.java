package dev.inorder.producer.append;

import dev.inorder.event.Limits;
import dev.inorder.kit.http.Response;
import java.util.Optional;

/** The seq of a flow as an entity tag (RFC 9110): {@code "3"}. */
public final class HttpSeqTag {
  private static final String FORM = "\"(0|[1-9][0-9]{0,15})\"";

  private HttpSeqTag() {}

  public static Response on(Response answer, long seq) {
    return answer.with("ETag", "\"" + seq + "\"");
  }

  /** The seq that a tag names, if a step can follow on it. */
  static Optional<Long> parse(String tag) {
    return tag.matches(FORM)
        ? Optional.of(Long.valueOf(tag.substring(1, tag.length() - 1)))
            .filter(seq -> seq < Limits.LARGEST_INTEGER)
        : Optional.empty();
  }
}
